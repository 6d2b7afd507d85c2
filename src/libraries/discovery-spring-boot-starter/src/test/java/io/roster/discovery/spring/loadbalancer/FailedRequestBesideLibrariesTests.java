package io.roster.discovery.spring.loadbalancer;

import java.util.List;

import io.roster.discovery.spring.HttpMessage;
import io.roster.discovery.spring.Neighbours;
import io.roster.discovery.spring.Peer;
import io.roster.discovery.spring.ScriptedPeer;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpMethod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

/**
 * The contract of {@link FailedRequestTests}, where another library repeats or ends a
 * call.
 */
@Tag("slow")
class FailedRequestBesideLibrariesTests {

	private static LocalEnsemble ensemble;

	/** With Feign's default client, and Apache's client from a builder of its own. */
	private static Callers callers;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		callers = Callers.withoutGateways(ensemble, List.of("spring.cloud.openfeign.httpclient.hc5.enabled=false",
				"spring.main.sources=" + LargerPool.class.getName()));
	}

	@AfterAll
	static void stop() {
		callers.close();
		ensemble.close();
	}

	@Test
	void feignSendsAPostWithoutABodyOnce() throws Exception {
		try (Peer.Dropping instance = Peer.dropping(); Peer spare = Peer.answering()) {
			callers.replaceInstances("payments", instance, spare);
			assertThat(catchException(() -> ClientKind.FEIGN.call(callers, HttpMethod.POST, "payments"))).isNotNull();
			assertThat(instance.dropped()).isOne();
			callers.replaceInstances("refunds", FailedRequest.REFUSING, spare);
			assertThat(ClientKind.FEIGN.call(callers, HttpMethod.POST, "refunds")).isEqualTo(spare.port());
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 429, 503 })
	void apacheWithALargerPoolSendsAPostOnce(int status) throws Exception {
		String service = "busy-" + status;
		try (ScriptedPeer instance = new ScriptedPeer((request, answer) -> answer.send(status + " Busy", ""))) {
			callers.register(service, instance.port());
			for (String body : List.of("a bike", "")) {
				assertThat(catchException(
						() -> ClientKind.REST_CLIENT.send(callers, HttpMethod.POST, ClientKind.uri(service), body)))
					.hasMessageContaining(status + " Busy");
			}
			assertThat(instance.requests()).extracting(HttpMessage::body).containsExactly("a bike", "");
		}
	}

	/** Resilience4j has no settings, and so interrupts a call after a second. */
	@Test
	@Tag("variant")
	void anInstanceThatOutlastsTheTimeLimiterIsEjected() throws Exception {
		try (Callers limited = Callers.withoutGateways(ensemble,
				List.of(Neighbours.RESILIENCE4J, "spring.http.clients.imperative.factory=jdk"));
				Peer hung = Peer.silent();
				Peer off = Peer.unreachable();
				Peer well = Peer.answeringAtOnce();
				Peer other = Peer.answeringAtOnce()) {
			for (Peer sick : List.of(hung, off)) {
				String service = (sick == hung) ? "hung" : "off";
				String node = limited.replaceInstances(service, sick, "1", List.of(well, other));
				for (int i = 0; i < 300 && !limited.ejected(service).contains(node); i++) {
					Exception ignored = catchException(
							() -> ClientKind.INTERFACE_OVER_REST_CLIENT.call(limited, HttpMethod.GET, service));
					assertThat(limited.observedAttempts(service)
						.stream()
						.filter((attempt) -> attempt.getError() != null)
						.count()).as(service).isLessThan(13);
				}
				assertThat(limited.ejected(service)).contains(node);
			}
		}
	}

	static class LargerPool {

		@Bean
		ClientHttpRequestFactoryBuilder<?> pool() {
			return ClientHttpRequestFactoryBuilder.httpComponents()
				.withConnectionManagerCustomizer((pool) -> pool.setMaxConnPerRoute(50));
		}

	}

}
