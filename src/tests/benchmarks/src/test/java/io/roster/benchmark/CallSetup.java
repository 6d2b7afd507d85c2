package io.roster.benchmark;

import java.util.List;

/**
 * The contenders of the part "call".
 */
enum CallSetup {

	ROSTER("Roster"),

	/** Spring Cloud LoadBalancer with its defaults, or gRPC's round_robin. */
	PEER("peer"),

	/** Spring Cloud LoadBalancer with retries and its Micrometer statistics. */
	EQUIPPED_PEER("equipped peer");

	final String title;

	CallSetup(String title) {
		this.title = title;
	}

	/** Returns the beginnings of the names of the jars that the application lacks. */
	List<String> without() {
		return switch (this) {
			case ROSTER -> List.of("spring-retry");
			case PEER -> List.of("spring-retry", ChildProcess.ROSTER, "spring-cloud-zookeeper", "curator", "zookeeper");
			case EQUIPPED_PEER -> List.of(ChildProcess.ROSTER, "spring-cloud-zookeeper", "curator", "zookeeper");
		};
	}

	boolean supports(CallClient client) {
		return this != EQUIPPED_PEER || client != CallClient.GRPC;
	}

}
