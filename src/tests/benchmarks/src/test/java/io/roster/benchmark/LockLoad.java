package io.roster.benchmark;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.roster.benchmark.LoadProcess.Load;
import io.roster.coordination.Coordination;
import io.roster.locks.client.LockClient;
import org.slf4j.LoggerFactory;

/**
 * Clients in a process of their own: each acquires a lock and gives it back, again and
 * again, in a thread of its own. They do so as fast as they can, or at a fixed rate. A
 * {@link LoadProcess} tells them what to do.
 */
final class LockLoad {

	/** Between a failed call and its repetition. */
	private static final Duration PAUSE = Duration.ofMillis(100);

	private final PairFactory factory;

	/** What was measured, by what was asked for. */
	private final Map<Load, Outcomes> measured = new HashMap<>();

	/** How long it took to create the client. Curator also connects in that time. */
	private final long creationNanos;

	private int nextLockNumber;

	private LockLoad(String kind, String address) throws Exception {
		// An application has started its logging before it creates a client.
		LoggerFactory.getILoggerFactory();
		long start = System.nanoTime();
		this.factory = factory(kind, address);
		this.creationNanos = System.nanoTime() - start;
	}

	/**
	 * Obeys {@code run <load> <milliseconds>}, answered with {@code ran} when it is done;
	 * {@code first <lock>}, answered with the nanoseconds for creating the client and
	 * acquiring the lock; {@code pairs <lock> <count>}, answered with the nanoseconds of
	 * the last pair; {@code forget}, which ends the warm-up; and {@code tell <load>},
	 * answered with {@link Outcomes#toString()}. A load is written as
	 * {@link Load#toString()}.
	 * @param args {@code client}, {@code http}, {@code axios} or {@code java} and the
	 * address of a lock service, {@code curator} and an ensemble, {@code etcd},
	 * {@code redisson} or {@code durable-redisson} and the addresses of the servers, or
	 * {@code shedlock} and a JDBC URL; then, for TLS, the file with the certificate of
	 * the server
	 */
	public static void main(String[] args) throws Exception {
		if (args.length > 2) {
			TlsBenchmark.trust(Path.of(args[2]));
		}
		LockLoad load = new LockLoad(args[0], args[1]);
		ChildProcess.say(ChildProcess.READY);
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = input.readLine(); line != null; line = input.readLine()) {
			load.obey(line.split(" ", -1));
		}
		Runtime.getRuntime().halt(0);
	}

	private static PairFactory factory(String kind, String address) throws Exception {
		if (kind.equals("client")) {
			ClientPairs pairs = new ClientPairs(LockClient.builder().url(URI.create(address)).build());
			return pairs::pair;
		}
		String headers = RestPairs.HEADERS.get(kind);
		if (headers != null) {
			RestPairs pairs = new RestPairs(URI.create(address), headers);
			return pairs::pair;
		}
		if (kind.equals("etcd")) {
			EtcdPairs pairs = new EtcdPairs(address);
			return pairs::pair;
		}
		if (kind.endsWith("redisson")) {
			RedissonPairs pairs = new RedissonPairs(address);
			return pairs::pair;
		}
		if (kind.equals("shedlock")) {
			ShedLockPairs pairs = new ShedLockPairs(address);
			return pairs::pair;
		}
		Coordination coordination = Fixtures.connect(address);
		CuratorPairs pairs = new CuratorPairs(coordination.client());
		return pairs::pair;
	}

	private void obey(String[] words) throws Exception {
		switch (words[0]) {
			case "run" -> {
				run(Load.parse(words[1]), Duration.ofMillis(Long.parseLong(words[2])));
				ChildProcess.say("ran");
			}
			case "first" -> ChildProcess.say(Long.toString(this.creationNanos + timeAcquire(words[1])));
			case "pairs" -> ChildProcess.say(Long.toString(timeLastPair(words[1], Integer.parseInt(words[2]))));
			case "forget" -> {
				this.measured.clear();
				ChildProcess.say("forgotten");
			}
			case "tell" -> ChildProcess.say(outcomes(Load.parse(words[1])).toString());
			default -> throw new IllegalArgumentException(words[0]);
		}
	}

	private long timeAcquire(String lock) throws Exception {
		long start = System.nanoTime();
		try (Pair pair = this.factory.create(lock)) {
			pair.acquire();
			long nanos = System.nanoTime() - start;
			pair.release();
			return nanos;
		}
	}

	private long timeLastPair(String lock, int pairs) throws Exception {
		long nanos = 0;
		for (int i = 0; i < pairs; i++) {
			this.nextLockNumber++;
			try (Pair pair = this.factory.create(lock.replace("*", "-" + this.nextLockNumber))) {
				long start = System.nanoTime();
				pair.acquire();
				pair.release();
				nanos = System.nanoTime() - start;
			}
		}
		return nanos;
	}

	private Outcomes outcomes(Load load) {
		return this.measured.computeIfAbsent(load, (key) -> new Outcomes());
	}

	private void run(Load load, Duration time) throws Exception {
		int clients = load.clients();
		Outcomes outcomes = outcomes(load);
		ExecutorService threads = Executors.newFixedThreadPool(clients);
		try {
			List<Pair> pairs = new ArrayList<>();
			for (int client = 0; client < clients; client++) {
				Pair pair = this.factory.create(load.locks().replace("*", "-" + client));
				pairs.add((load.holdMillis() > 0) ? new HoldingPair(pair, load.holdMillis()) : pair);
			}
			long start = System.nanoTime();
			long end = start + time.toNanos();
			outcomes.begin(start);
			List<Future<Void>> loops = new ArrayList<>();
			for (int client = 0; client < clients; client++) {
				Pair pair = pairs.get(client);
				if (load.rate() == 0) {
					loops.add(threads.submit(loop(pair, end, outcomes)));
				}
				else {
					long interval = TimeUnit.SECONDS.toNanos(clients) / load.rate();
					loops.add(threads
						.submit(steadyLoop(pair, start + interval * client / clients, interval, end, outcomes)));
				}
			}
			for (Future<Void> loop : loops) {
				loop.get();
			}
			outcomes.end();
			for (Pair pair : pairs) {
				pair.close();
			}
		}
		finally {
			threads.shutdown();
		}
	}

	private static Callable<Void> loop(Pair pair, long end, Outcomes outcomes) {
		return () -> {
			for (long start = System.nanoTime(); start - end < 0; start = System.nanoTime()) {
				pair.acquire();
				pair.release();
				outcomes.done(start);
			}
			return null;
		};
	}

	/**
	 * A pair that takes long makes the next ones late. Their time counts from the moment
	 * at which they were due, as it does for a user who had to wait.
	 */
	private static Callable<Void> steadyLoop(Pair pair, long first, long interval, long end, Outcomes outcomes) {
		return () -> {
			for (long due = first; due - end < 0; due += interval) {
				for (long early = due - System.nanoTime(); early > 0; early = due - System.nanoTime()) {
					LockSupport.parkNanos(early);
				}
				repeat(pair::acquire, outcomes);
				repeat(pair::release, outcomes);
				outcomes.done(due);
			}
			return null;
		};
	}

	/** Until the call succeeds, as users do. */
	private static void repeat(Call call, Outcomes outcomes) throws Exception {
		while (true) {
			try {
				call.run();
				return;
			}
			catch (IOException | IllegalStateException ex) {
				outcomes.failed(ex);
				Thread.sleep(PAUSE.toMillis());
			}
		}
	}

	/** One client of one lock. A call that failed can be repeated. */
	interface Pair extends AutoCloseable {

		void acquire() throws Exception;

		void release() throws Exception;

		@Override
		void close() throws Exception;

	}

	/** A client that holds its lock for a time, and needs no processor meanwhile. */
	private record HoldingPair(Pair pair, int millis) implements Pair {

		@Override
		public void acquire() throws Exception {
			this.pair.acquire();
			Thread.sleep(this.millis);
		}

		@Override
		public void release() throws Exception {
			this.pair.release();
		}

		@Override
		public void close() throws Exception {
			this.pair.close();
		}

	}

	@FunctionalInterface
	private interface Call {

		void run() throws Exception;

	}

	@FunctionalInterface
	private interface PairFactory {

		Pair create(String lock) throws Exception;

	}

}
