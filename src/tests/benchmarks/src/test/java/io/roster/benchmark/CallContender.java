package io.roster.benchmark;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A running {@link CallApplication}, with Roster or with its peers.
 */
final class CallContender implements AutoCloseable {

	/** The number of instances that selects the fixed address instead of a name. */
	static final int FIXED = 0;

	/** The numbers of instances of the services. */
	static final List<Integer> SIZES = List.of(4, 400);

	/**
	 * A small young generation spreads the collections evenly over short turns.
	 * Additional compiler threads shorten the warm-up on a busy machine.
	 */
	private static final List<String> JVM = List.of("-XX:TieredStopAtLevel=4", "-XX:+UseSerialGC", "-Xms768m",
			"-Xmx768m", "-Xmn128m", "-XX:CICompilerCount=6", "-XX:-UseDynamicNumberOfCompilerThreads");

	private static final Duration BOUND = Duration.ofMinutes(3);

	final CallSetup setup;

	private final CallBackends backends;

	private final ChildProcess process;

	CallContender(CallSetup setup, CallStack stack, CallBackends backends, String connectString) throws IOException {
		this.setup = setup;
		this.backends = backends;
		List<String> without = new ArrayList<>(stack.without());
		without.addAll(setup.without());
		without.addAll(List.of("resilience4j", "spring-cloud-zookeeper-config"));
		List<String> arguments = new ArrayList<>(List.of(stack.name()));
		arguments.addAll(loadBalancerProperties(connectString));
		arguments.addAll(routes(stack));
		this.process = ChildProcess.launchWithout(without, JVM, CallApplication.class,
				arguments.toArray(String[]::new));
	}

	private List<String> loadBalancerProperties(String connectString) {
		List<String> properties = new ArrayList<>();
		if (this.setup == CallSetup.ROSTER) {
			properties.add("spring.cloud.zookeeper.connect-string=" + connectString);
			properties.add("spring.cloud.zookeeper.discovery.instance-host=" + CallBackends.HOST);
			return properties;
		}
		httpServices(this.backends).forEach((service, ports) -> {
			for (int i = 0; i < ports.size(); i++) {
				properties.add("spring.cloud.discovery.client.simple.instances.%s[%s].uri=http://%s:%s"
					.formatted(service, i, CallBackends.HOST, ports.get(i)));
			}
		});
		if (this.setup == CallSetup.EQUIPPED_PEER) {
			properties.add("spring.cloud.loadbalancer.retry.enabled=true");
			properties.add("spring.cloud.loadbalancer.stats.micrometer.enabled=true");
		}
		return properties;
	}

	private List<String> routes(CallStack stack) {
		List<String> properties = new ArrayList<>(stack.route(0, "http", httpTarget(FIXED)));
		int index = 0;
		for (String service : httpServices(this.backends).keySet()) {
			index++;
			properties.addAll(stack.route(index, "lb", service));
			if (this.setup == CallSetup.EQUIPPED_PEER) {
				properties.addAll(stack.retryFilter(index));
			}
		}
		return properties;
	}

	/** Returns the ports of each HTTP service, in the order of the gateway's routes. */
	static Map<String, List<Integer>> httpServices(CallBackends backends) {
		Map<String, List<Integer>> services = new LinkedHashMap<>();
		SIZES.forEach((size) -> services.put(httpService(size), backends.httpPorts(size)));
		services.put(CallCheck.SERVICE, backends.halfDeadPorts());
		return services;
	}

	private static String httpService(int instances) {
		return "with-" + instances + "-http";
	}

	static String grpcService(int instances) {
		return "with-" + instances + "-grpc";
	}

	void awaitReady() throws InterruptedException {
		this.process.awaitReady(BOUND);
	}

	/** Blocks while the application makes calls for the given time. */
	CallCost run(CallClient client, int instances, int threads, Duration time) throws Exception {
		String target = (client == CallClient.GRPC) ? grpcTarget(instances) : httpTarget(instances);
		return CallCost.parse(ask(client + " " + target + " " + threads + " " + time, BOUND.plus(time)));
	}

	/** Fails unless the client retries and measures exactly if its setup should. */
	CallCheck check(CallClient client) throws Exception {
		CallCheck check = CallCheck.parse(ask(client.name(), BOUND));
		if (!check.isExpectedOf(this.setup)) {
			throw new IllegalStateException("%s of %s does not retry and measure as intended. Of %s calls, %s"
				.formatted(client, this.setup, CallCheck.CALLS, check));
		}
		return check;
	}

	private String ask(String command, Duration bound) throws Exception {
		this.process.send(command);
		ChildProcess.Line answer = this.process.next(bound);
		if (answer == null || answer.text().equals(CallApplication.FAILED)) {
			throw new IllegalStateException(this.setup + " has failed to run '" + command + "'");
		}
		return answer.text();
	}

	private String httpTarget(int instances) {
		if (instances == FIXED) {
			return CallBackends.HOST + ":" + this.backends.httpPorts(1).get(0);
		}
		return httpService(instances);
	}

	private String grpcTarget(int instances) {
		if (instances == FIXED) {
			return "static://" + CallBackends.HOST + ":" + this.backends.grpcPorts(1).get(0);
		}
		if (this.setup == CallSetup.ROSTER) {
			return "discovery:///" + grpcService(instances);
		}
		return this.backends.grpcPorts(instances)
			.stream()
			.map(String::valueOf)
			.collect(Collectors.joining(",", PortListResolver.SCHEME + ":///", ""));
	}

	@Override
	public void close() {
		this.process.close();
	}

}
