package com.example.bikes;

import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import io.roster.testing.EmbeddedRoster;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.http.ResponseEntity;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT, properties = "roster.locks.client.wait=0s")
@EmbeddedRoster
class HttpResponsesTests {

	@LocalServerPort
	private int port;

	@Test
	void aBusyLockIsAConflict(@Autowired LockClient locks) throws InterruptedException {
		try (HeldLock lock = locks.acquire("bike-Cargo")) {
			assertThatThrownBy(() -> post("/bikes/Cargo/rentals"))
				.isInstanceOf(HttpClientErrorException.Conflict.class);
		}
	}

	@Test
	void theCookieHasTheIdThatCallersSee(@Autowired DiscoveryClient discovery) {
		await().untilAsserted(() -> {
			String cookie = post("/session").getHeaders().getFirst("Set-Cookie");
			assertThat(discovery.getInstances("bikes")).filteredOn((instance) -> instance.getPort() == this.port)
				.map((instance) -> "sc-lb-instance-id=" + instance.getInstanceId() + "; Path=/")
				.containsExactly(cookie);
		});
	}

	private ResponseEntity<Void> post(String path) {
		return RestClient.create("http://127.0.0.1:" + this.port).post().uri(path).retrieve().toBodilessEntity();
	}

}
