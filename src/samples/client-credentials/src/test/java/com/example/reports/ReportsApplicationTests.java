package com.example.reports;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import com.sun.net.httpserver.HttpServer;
import io.roster.locks.client.LockClient;
import io.roster.testing.EmbeddedRoster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest(properties = "CLIENT_SECRET=${random.uuid}")
@EmbeddedRoster
class ReportsApplicationTests {

	private static final List<String> tokenRequests = new CopyOnWriteArrayList<>();

	private static HttpServer issuer;

	@DynamicPropertySource
	static void startIssuer(DynamicPropertyRegistry properties) throws IOException {
		byte[] token = """
				{"access_token": "opaque", "token_type": "Bearer", "expires_in": 3600}
				""".getBytes(StandardCharsets.UTF_8);
		issuer = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		issuer.createContext("/token", (exchange) -> {
			tokenRequests.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
			exchange.getResponseHeaders().set("Content-Type", "application/json");
			exchange.sendResponseHeaders(200, token.length);
			exchange.getResponseBody().write(token);
			exchange.close();
		});
		issuer.start();
		properties.add("spring.security.oauth2.client.provider.roster.token-uri",
				() -> "http://127.0.0.1:" + issuer.getAddress().getPort() + "/token");
	}

	@AfterAll
	static void stopIssuer() {
		issuer.stop(0);
	}

	@Test
	void theLockClientAsksTheIssuerForAToken(@Autowired LockClient locks) throws Exception {
		locks.acquire("report").close();
		assertThat(tokenRequests).containsOnly("grant_type=client_credentials");
	}

}
