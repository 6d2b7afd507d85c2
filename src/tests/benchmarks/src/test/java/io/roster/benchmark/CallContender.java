package io.roster.benchmark;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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

	private final boolean roster;

	private final CallBackends backends;

	private final ChildProcess process;

	private CallContender(boolean roster, CallStack stack, CallBackends backends, List<String> properties)
			throws IOException {
		this.roster = roster;
		this.backends = backends;
		List<String> without = new ArrayList<>(stack.without());
		without.addAll(List.of("spring-retry", "resilience4j", "spring-cloud-zookeeper-config"));
		if (!roster) {
			without.addAll(List.of(ChildProcess.ROSTER, "spring-cloud-zookeeper", "curator", "zookeeper"));
		}
		List<String> arguments = new ArrayList<>(List.of(stack.name()));
		arguments.addAll(properties);
		arguments.addAll(stack.route(0, "http", httpTarget(FIXED)));
		for (int i = 0; i < SIZES.size(); i++) {
			arguments.addAll(stack.route(i + 1, "lb", httpService(SIZES.get(i))));
		}
		this.process = ChildProcess.launchWithout(without, JVM, CallApplication.class,
				arguments.toArray(String[]::new));
	}

	static CallContender roster(CallStack stack, CallBackends backends, String connectString) throws IOException {
		return new CallContender(true, stack, backends,
				List.of("spring.cloud.zookeeper.connect-string=" + connectString,
						"spring.cloud.zookeeper.discovery.instance-host=" + CallBackends.HOST));
	}

	static CallContender peer(CallStack stack, CallBackends backends) throws IOException {
		List<String> properties = new ArrayList<>();
		for (int size : SIZES) {
			for (int i = 0; i < size; i++) {
				properties.add("spring.cloud.discovery.client.simple.instances.%s[%s].uri=http://%s:%s"
					.formatted(httpService(size), i, CallBackends.HOST, backends.httpPorts(size).get(i)));
			}
		}
		return new CallContender(false, stack, backends, properties);
	}

	static String httpService(int instances) {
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
		this.process.send(client + " " + target + " " + threads + " " + time);
		ChildProcess.Line answer = this.process.next(BOUND.plus(time));
		if (answer == null || answer.text().equals(CallApplication.FAILED)) {
			throw new IllegalStateException(
					client + " has failed to call " + target + (this.roster ? " with Roster" : " without Roster"));
		}
		return CallCost.parse(answer.text());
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
		if (this.roster) {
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
