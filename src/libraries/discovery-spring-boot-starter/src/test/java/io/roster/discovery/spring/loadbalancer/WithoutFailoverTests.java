package io.roster.discovery.spring.loadbalancer;

import java.util.List;
import java.util.stream.Stream;

import io.roster.discovery.spring.Peer;
import io.roster.discovery.spring.ScriptedPeer;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.http.HttpMethod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Spring Cloud's own clients, which only call the load balancer back.
 */
@Tag("slow")
@Tag("variant")
class WithoutFailoverTests {

	private static LocalEnsemble ensemble;

	private static Callers callers;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		callers = Callers.with(HttpLibrary.REACTOR_NETTY, ensemble, 2, List.of(FinalResults.RECORDED,
				"roster.discovery.failover.enabled=false", "roster.discovery.suspect-grace=0"));
	}

	@AfterAll
	static void stop() {
		callers.close();
		ensemble.close();
	}

	@ParameterizedTest
	@MethodSource("clients")
	void serverErrorsCountAgainstAnInstance(ClientKind client) {
		Sickness.ANSWERS_500.check(callers, client, "peers-0");
		Sickness.ANSWERS_404.check(callers, client, "peers-0");
	}

	@ParameterizedTest
	@MethodSource("io.roster.discovery.spring.loadbalancer.FinalResultTests#clients")
	void aRequestCountsOnceForItsService(ClientKind client) throws Exception {
		try (Peer sick = new ScriptedPeer((request, answer) -> answer.send("500 Error", ""))) {
			callers.replaceInstances("peers-1", sick, "1", List.of());
			int before = FinalResults.of(callers, "peers-1").size();
			assertThatRuntimeException().isThrownBy(() -> client.call(callers, HttpMethod.GET, "peers-1"));
			assertThat(FinalResults.of(callers, "peers-1")).hasSize(before + 1).containsOnly("failed 500");
		}
	}

	static Stream<ClientKind> clients() {
		return Stream.of(ClientKind.values()).filter((client) -> !client.isOfTutorials());
	}

}
