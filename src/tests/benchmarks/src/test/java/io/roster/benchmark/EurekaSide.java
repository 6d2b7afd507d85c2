package io.roster.benchmark;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

import io.roster.acceptance.LiveHeap;
import io.roster.acceptance.RunningApplication;
import org.jspecify.annotations.Nullable;

/**
 * One of the servers that are compared, and all of its clients.
 */
final class EurekaSide implements AutoCloseable {

	/** What src/docs/how-to/move-from-eureka.md recommends. */
	private static final List<String> RECOMMENDED = List.of("eureka.instance.lease-renewal-interval-in-seconds=5",
			"eureka.instance.lease-expiration-duration-in-seconds=15",
			"eureka.client.registry-fetch-interval-seconds=5", "spring.cloud.loadbalancer.cache.ttl=2s");

	private static final Duration BOUND = Duration.ofMinutes(2);

	private final RunningApplication server;

	private final RealEurekaClients usual;

	private final RealEurekaClients recommended;

	private @Nullable ChildProcess clients;

	/**
	 * Starts no clients yet.
	 * @param server the server, which may still be starting
	 * @param folder where the logs go
	 */
	EurekaSide(RunningApplication server, Path folder) {
		this.server = server;
		URI url = server.uri("/eureka/");
		this.usual = new RealEurekaClients("usual", folder, url, List.of());
		this.recommended = new RealEurekaClients("recommended", folder, url, RECOMMENDED);
	}

	void awaitReady() {
		this.server.awaitReady();
	}

	RealEurekaClients usual() {
		return this.usual;
	}

	RealEurekaClients recommended() {
		return this.recommended;
	}

	List<RealEurekaClients> applications() {
		return List.of(this.usual, this.recommended);
	}

	/** Starts the process that simulates clients. They are silent. */
	void launchClients(int count, int kills) throws Exception {
		List<String> arguments = new ArrayList<>(List.of(this.server.uri("").toString(), Integer.toString(count)));
		applications().forEach((each) -> arguments.addAll(each.others(kills)));
		this.clients = ChildProcess.launchForSpeed(SimulatedEurekaClients.class, arguments.toArray(String[]::new))
			.awaitReady();
	}

	/** Makes all clients register, send heartbeats and fetch. */
	void setInterval(Duration interval) throws Exception {
		ask(SimulatedEurekaClients.INTERVAL + interval);
	}

	/**
	 * Makes one client register again. The change of one instance takes the place of an
	 * answer of the server that names all clients as new.
	 */
	void change() throws Exception {
		ask(SimulatedEurekaClients.AGAIN);
	}

	private String ask(String command) throws IOException, InterruptedException {
		ChildProcess process = Objects.requireNonNull(this.clients);
		process.send(command);
		ChildProcess.Line line = process.next(BOUND);
		if (line == null) {
			throw new IllegalStateException("no answer in " + BOUND + ": " + command);
		}
		return line.text();
	}

	/** What the server has done since its start. */
	Usage usage() throws Exception {
		long[] traffic = Stream.of(ask(SimulatedEurekaClients.TRAFFIC).split(" ", 3))
			.mapToLong(Long::parseLong)
			.toArray();
		return new Usage(System.nanoTime(), processorTime(this.server.pid()), compilerTime(), traffic[0], traffic[1],
				traffic[2]);
	}

	/**
	 * Of the JVM's compiler threads that still live. Zero on other systems than Linux.
	 */
	private Duration compilerTime() {
		long nanos = 0;
		File[] threads = new File("/proc/" + this.server.pid() + "/task").listFiles();
		for (File thread : Objects.requireNonNullElse(threads, new File[0])) {
			try {
				if (Files.readString(thread.toPath().resolve("comm")).contains("Compiler")) {
					nanos += Long.parseLong(Files.readString(thread.toPath().resolve("schedstat")).split(" ", 2)[0]);
				}
			}
			catch (IOException ex) {
				// The thread has just ended.
			}
		}
		return Duration.ofNanos(nanos);
	}

	/** Processor time of a process since its start. */
	static Duration processorTime(long pid) {
		return ProcessHandle.of(pid).flatMap((process) -> process.info().totalCpuDuration()).orElseThrow();
	}

	long liveHeap() throws Exception {
		return LiveHeap.bytes(this.server.pid());
	}

	@Override
	public void close() {
		if (this.clients != null) {
			this.clients.close();
		}
		applications().forEach(RealEurekaClients::close);
		this.server.close();
	}

	/**
	 * What a server does for its clients.
	 *
	 * @param at the time, on the clock of {@link System#nanoTime()}
	 * @param processor its processor time
	 * @param compilers the part of this time that the JVM's compilers took
	 * @param requests of the simulated clients
	 * @param bytes in the bodies of the answers
	 * @param lost registrations that the server did not know any more
	 */
	record Usage(long at, Duration processor, Duration compilers, long requests, long bytes, long lost) {

		Usage since(Usage before) {
			return new Usage(this.at - before.at, this.processor.minus(before.processor),
					this.compilers.minus(before.compilers), this.requests - before.requests, this.bytes - before.bytes,
					this.lost - before.lost);
		}

		double processors() {
			return (double) this.processor.toNanos() / this.at;
		}

		@Override
		public String toString() {
			double seconds = this.at / 1e9;
			return String.format(Locale.ROOT,
					"%.2f%% of a processor (compilers %.2f%%), %,d µs per request, %,.0f requests and %,.0f kB per second%s",
					100 * processors(), 100.0 * this.compilers.toNanos() / this.at,
					this.processor.toNanos() / 1000 / Math.max(this.requests, 1), this.requests / seconds,
					this.bytes / seconds / 1000, (this.lost > 0) ? ", " + this.lost + " registrations lost" : "");
		}

	}

}
