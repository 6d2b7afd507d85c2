package com.example.trips;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

import com.sun.net.httpserver.HttpServer;
import io.roster.testing.EmbeddedRoster;
import io.roster.testing.TestServices;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Import;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
@EmbeddedRoster
@Import(TripsApplicationTests.BikesStub.class)
class LaneControllerTests {

	@LocalServerPort
	private int port;

	@Test
	void readsTheLaneOfTheRequest() {
		assertThat(getInLane("anna", "/lane")).isEqualTo("anna");
		assertThat(get("/lane")).isEqualTo("no lane");
	}

	@Test
	void onlyCallsInTheLaneReachItsInstance(@Autowired TestServices services) throws IOException {
		services.register("bikes", this.port);
		HttpServer laptop = startStub("Tandem");
		try (var registration = services.register("bikes@anna", laptop.getAddress().getPort())) {
			assertThat(getInLane("anna", "/trips/new")).isEqualTo("Choose a bike: Tandem");
			assertThat(getInLane("bob", "/trips/new")).isEqualTo("Choose a bike: City, Cargo");
			assertThat(get("/trips/new")).isEqualTo("Choose a bike: City, Cargo");

			assertThat(getInLane("anna", "/bikes/later")).isEqualTo("Tandem");
			assertThat(get("/bikes/later")).isEqualTo("City, Cargo");
		}
		finally {
			laptop.stop(0);
		}
	}

	private String get(String path) {
		return request(path).retrieve().body(String.class);
	}

	private String getInLane(String lane, String path) {
		return request(path).header("baggage", "lane=" + lane).retrieve().body(String.class);
	}

	private RestClient.RequestHeadersSpec<?> request(String path) {
		return RestClient.create("http://127.0.0.1:" + this.port).get().uri(path);
	}

	private static HttpServer startStub(String answer) throws IOException {
		byte[] body = answer.getBytes(StandardCharsets.UTF_8);
		HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		server.createContext("/bikes", (exchange) -> {
			exchange.sendResponseHeaders(200, body.length);
			exchange.getResponseBody().write(body);
			exchange.close();
		});
		server.start();
		return server;
	}

}
