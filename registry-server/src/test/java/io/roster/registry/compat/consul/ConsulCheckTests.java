package io.roster.registry.compat.consul;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;

import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.instances.model.Probe;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ConsulCheckTests {

	/**
	 * Consul sends the host, and what belongs to the connection is decided by its HTTP
	 * client.
	 */
	@Test
	void aCheckMayHaveTheHeadersThatConsulTakes() {
		ConsulBody body = ConsulBody.parse("""
				{"HTTP":"http://x/","Interval":"10s","Header":{"Host":["shop.example"],"X-Check":["1"],
				"Connection":["keep-alive"],"Content-Length":["0"],"Transfer-Encoding":["chunked"]}}"""
			.getBytes(StandardCharsets.UTF_8));
		Probe probe = Objects.requireNonNull(ConsulCheck.read(body, "id", "name", "10.0.0.7").probe());
		assertThat(probe.address()).isEqualTo("10.0.0.7");
		assertThat(probe.headers()).containsOnly(Map.entry("Host", "shop.example"), Map.entry("X-Check", "1"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "ftp://x/?token=secret", "http://x/a b?token=secret", "http://me:secret@x:0/" })
	void noUrlIsRepeatedInAMessage(String url) {
		ConsulBody body = ConsulBody
			.parse(("{\"HTTP\":\"" + url + "\",\"Interval\":\"10s\"}").getBytes(StandardCharsets.UTF_8));
		assertThatThrownBy(() -> ConsulCheck.read(body, "id", "name", "10.0.0.7"))
			.isInstanceOf(InvalidRequestException.class)
			.hasMessageNotContaining("secret");
	}

}
