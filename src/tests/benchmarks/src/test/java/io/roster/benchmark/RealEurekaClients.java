package io.roster.benchmark;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;

/**
 * Unmodified applications with Eureka's client and the same properties: one calls, and
 * the others are killed. Each of the others has a service of its own. The second instance
 * of that service is simulated, and is the caller itself.
 */
final class RealEurekaClients implements AutoCloseable {

	private static final String MODULE = "src/tests/test-clients/eureka";

	private final String name;

	private final int callerPort = FreePorts.next();

	private final List<RunningApplication> running = new ArrayList<>();

	private final Path folder;

	private final List<String> properties;

	/** From {@code kill -9} until the last call. */
	private final Samples samples = new Samples();

	/**
	 * Starts nothing yet.
	 * @param name begins the names of the services
	 * @param folder where the logs go
	 * @param server the URL for Eureka's clients
	 * @param properties the properties that are compared
	 */
	RealEurekaClients(String name, Path folder, URI server, List<String> properties) {
		this.name = name;
		this.folder = folder;
		this.properties = Stream
			.concat(Stream.of("eureka.client.service-url.defaultZone=" + server), properties.stream())
			.toList();
	}

	Samples samples() {
		return this.samples;
	}

	/** Launches those that will be killed. */
	void launchServices(int count) {
		IntStream.range(0, count).forEach((number) -> launch(service(number), FreePorts.next()));
	}

	void launchCaller() {
		launch(this.name + "-caller", this.callerPort);
	}

	private void launch(String application, int port) {
		this.running.add(RunningApplication.launch(MODULE, port, this.folder,
				Stream.concat(this.properties.stream(), Stream.of("spring.application.name=" + application))
					.toArray(String[]::new)));
	}

	void awaitReady() {
		this.running.forEach(RunningApplication::awaitReady);
	}

	private String service(int number) {
		return this.name + "-" + number;
	}

	/** {@code service:port} of the second instance of each service. */
	List<String> others(int count) {
		return IntStream.range(0, count).mapToObj((number) -> service(number) + ":" + this.callerPort).toList();
	}

	/** Makes the caller call a service. */
	URI call(int number) {
		return URI.create("http://127.0.0.1:" + this.callerPort + "/call/" + service(number) + "/port");
	}

	void kill(int number) {
		this.running.get(number).kill();
	}

	@Override
	public void close() {
		this.running.forEach(RunningApplication::close);
	}

}
