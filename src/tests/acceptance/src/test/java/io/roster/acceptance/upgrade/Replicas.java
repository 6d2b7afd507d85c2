package io.roster.acceptance.upgrade;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;

/**
 * The replicas of an application, one of each given build.
 */
final class Replicas implements AutoCloseable {

	/** Half a minute, with the pauses. */
	private static final int ATTEMPTS = 300;

	private static final long PAUSE_NANOS = Duration.ofMillis(100).toNanos();

	private final String module;

	private final Path folder;

	private final String[] properties;

	private final List<Integer> ports = new CopyOnWriteArrayList<>();

	private final List<RunningApplication> running = new CopyOnWriteArrayList<>();

	Replicas(String module, Path folder, String... properties) {
		this.module = module;
		this.folder = folder;
		this.properties = properties;
	}

	void start(List<Build> builds) {
		for (Build build : builds) {
			int port = FreePorts.next();
			this.ports.add(port);
			this.running.add(launch(build, port));
		}
		this.running.forEach(RunningApplication::awaitReady);
	}

	private RunningApplication launch(Build build, int port) {
		return RunningApplication.launchJar(build.jar(this.module), port, this.folder, this.properties);
	}

	/** Stops a replica gracefully, and starts it from another build. */
	void restart(Build build, int number) {
		this.running.get(number).stop();
		this.running.set(number, launch(build, this.ports.get(number)));
		this.running.get(number).awaitReady();
	}

	List<URI> urls() {
		return this.ports.stream().map((port) -> URI.create("http://127.0.0.1:" + port)).toList();
	}

	/**
	 * Calls a replica. If the replica does not answer, or answers 503, calls the next
	 * one.
	 */
	Http.Answer call(String path, Function<URI, Http.Answer> request) {
		Http.Answer answer = new Http.Answer(0, "not asked");
		for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
			answer = request.apply(urls().get(attempt % this.ports.size()).resolve(path));
			if (!answer.is(0) && !answer.is(503)) {
				return answer;
			}
			LockSupport.parkNanos(PAUSE_NANOS);
		}
		return answer;
	}

	@Override
	public void close() {
		this.running.forEach(RunningApplication::close);
	}

}
