package com.example.gateway;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

import com.sun.net.httpserver.HttpServer;
import io.roster.testing.EmbeddedRoster;
import io.roster.testing.TestServices;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = "spring.cloud.loadbalancer.clients.bikes.configurations=request-based-sticky-session")
@EmbeddedRoster
class StickySessionTests {

	private final List<HttpServer> servers = new ArrayList<>();

	@Autowired
	private TestServices services;

	@AfterEach
	void stopServers() {
		this.servers.forEach((server) -> server.stop(0));
	}

	@Test
	void theCookieChoosesTheInstance(@LocalServerPort int port) throws IOException {
		RestClient browser = RestClient.create("http://127.0.0.1:" + port);
		for (String id : List.of(startInstance(), startInstance())) {
			RestClient session = browser.mutate().defaultCookie("sc-lb-instance-id", id).build();
			for (int request = 0; request < 4; request++) {
				assertThat(session.get().uri("/api/bikes").retrieve().body(String.class)).isEqualTo(id);
			}
		}
	}

	/** Starts an instance that answers with its id, and returns the id. */
	private String startInstance() throws IOException {
		HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		this.servers.add(server);
		server.start();
		String id = this.services.register("bikes", server.getAddress().getPort()).registered().join();
		server.createContext("/bikes", (exchange) -> {
			exchange.sendResponseHeaders(200, 0);
			exchange.getResponseBody().write(id.getBytes());
			exchange.close();
		});
		return id;
	}

}
