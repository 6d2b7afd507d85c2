package io.roster.discovery.spring.loadbalancer.redirect;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import feign.Client;
import feign.Request;
import feign.Response;
import feign.hc5.ApacheHttp5Client;
import feign.http2client.Http2Client;
import io.roster.discovery.InstanceData;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.loadbalancer.blocking.FailoverInterceptor;
import io.roster.discovery.spring.loadbalancer.blocking.InstanceRequestFactory;
import io.roster.discovery.spring.loadbalancer.feign.FailoverFeignClient;
import io.roster.discovery.spring.loadbalancer.reactive.FailoverExchangeFilter;
import io.roster.discovery.spring.loadbalancer.reactive.InstanceConnector;
import io.roster.ensemble.LocalEnsemble;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.reactive.ClientHttpConnectorBuilder;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.openfeign.loadbalancer.FeignBlockingLoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpMethod;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

/**
 * Each client treats a redirect in the same way with and without Roster: the caller gets
 * the same result, and the server gets the same requests. The exceptions are listed.
 */
@NullMarked
@Tag("slow")
@SuppressWarnings("NullAway.Init") // the application starts once for all tests
class RedirectParityTests {

	private static final String SERVICE = "ledger";

	private static final List<Integer> STATUSES = List.of(301, 302, 303, 307, 308);

	private static final List<Call> CALLS = List.of(new Call("GET", null), new Call("HEAD", null),
			new Call("OPTIONS", null), new Call("POST", null), new Call("POST", ""), new Call("POST", "booking"),
			new Call("PUT", null), new Call("PUT", "booking"), new Call("PATCH", "booking"), new Call("DELETE", null),
			new Call("DELETE", "booking"));

	/**
	 * Where Roster differs from a library: the libraries, the calls, the statuses, and
	 * the method that reaches the target with Roster.
	 */
	private static final String DIFFERENCES = """
			default, buffering, simple | GET null                            | 308 | GET
			default, buffering         | HEAD null                           | 308 | HEAD
			default, buffering         | OPTIONS null, PUT null, DELETE null | 303 | GET
			buffering                  | PUT booking, DELETE booking         | 303 | GET
			jetty                      | OPTIONS null                        | 302 | OPTIONS
			jetty                      | DELETE null                         | 302 | DELETE
			""";

	private static final List<String> received = new CopyOnWriteArrayList<>();

	private static LocalEnsemble ensemble;

	private static ConfigurableApplicationContext context;

	private static HttpServer server;

	@BeforeAll
	static void start() throws IOException {
		server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		server.createContext("/", RedirectParityTests::answer);
		server.start();
		ensemble = LocalEnsemble.start(1);
		context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.run("--spring.cloud.zookeeper.connect-string=" + ensemble.connectString());
		context.getBean(Registrar.class).register(SERVICE, InstanceData.at("127.0.0.1", server.getAddress().getPort()));
		await().until(() -> context.getBean(ServiceLookup.class).routable(SERVICE).size() == 1);
	}

	@AfterAll
	static void stop() {
		context.close();
		ensemble.close();
		server.stop(0);
	}

	/** Redirects to the login page, with the status that the path names. */
	private static void answer(HttpExchange exchange) throws IOException {
		String path = exchange.getRequestURI().getPath();
		String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
		received.add(describe(exchange.getRequestMethod(), path, body));
		exchange.getResponseHeaders().add("Connection", "close");
		if (path.equals("/login")) {
			exchange.sendResponseHeaders(200, -1);
		}
		else {
			exchange.getResponseHeaders().add("Location", "/login");
			exchange.sendResponseHeaders(Integer.parseInt(path.substring(1)), -1);
		}
		exchange.close();
	}

	/**
	 * Hides two deviations from the RFC that Roster does not imitate, and that change no
	 * result: after a 303, some libraries replace HEAD with GET, or send a body with GET.
	 */
	private static String describe(String method, String path, String body) {
		boolean reads = method.equals("GET") || method.equals("HEAD");
		if (reads && !received.isEmpty() && received.get(0).contains("/303")) {
			return "GET or HEAD " + path;
		}
		return (method + " " + path + " " + body).strip();
	}

	@ParameterizedTest
	@ValueSource(strings = { "default", "buffering", "apache", "jdk" })
	void feign(String library) {
		Client plain = switch (library) {
			case "default" -> new Client.Default(null, null);
			case "buffering" -> new Client.Default(null, null, false);
			case "apache" -> new ApacheHttp5Client();
			default -> new Http2Client();
		};
		assertSameResults(library, CALLS, sender(plain), sender(balanced(plain)));
		Client wrapper = new Wrapper((request, options) -> plain.execute(request, options));
		assertSameResults(library, CALLS, sender(wrapper), sender(balanced(wrapper)));
		Client proxy = (Client) new ProxyFactory(plain).getProxy();
		assertSameResults(library, CALLS, sender(proxy), sender(balanced(proxy)));
	}

	@Test
	void anUnknownFeignClientThrowsOnlyIfARedirectWouldLoseAWrite() {
		Client unknown = (request, options) -> new Http2Client().execute(request, options);
		List<Call> calls = List.of(new Call("POST", "booking"), new Call("PUT", "booking"));
		assertThat(table(calls, sender(balanced(unknown)), SERVICE)).containsExactly(
				"POST booking, 301: throws HttpRetryException after [POST /301 booking]",
				"POST booking, 302: throws HttpRetryException after [POST /302 booking]",
				"POST booking, 303: returns 200 after [POST /303 booking, GET or HEAD /login]",
				"POST booking, 307: returns 200 after [POST /307 booking, POST /login booking]",
				"POST booking, 308: returns 200 after [POST /308 booking, POST /login booking]",
				"PUT booking, 301: returns 200 after [PUT /301 booking, PUT /login booking]",
				"PUT booking, 302: returns 200 after [PUT /302 booking, PUT /login booking]",
				"PUT booking, 303: returns 200 after [PUT /303 booking, GET or HEAD /login]",
				"PUT booking, 307: returns 200 after [PUT /307 booking, PUT /login booking]",
				"PUT booking, 308: returns 200 after [PUT /308 booking, PUT /login booking]");
	}

	private static Client balanced(Client plain) {
		Client balanced = (Client) context.getAutowireCapableBeanFactory()
			.initializeBean(new FeignBlockingLoadBalancerClient(plain, context.getBean(LoadBalancerClient.class),
					context.getBean(LoadBalancerClientFactory.class), List.of()), "feign");
		assertThat(balanced).isInstanceOf(FailoverFeignClient.class);
		return balanced;
	}

	@ParameterizedTest
	@ValueSource(strings = { "simple", "apache", "jdk", "jetty", "reactor" })
	void restClient(String library) throws Exception {
		ClientHttpRequestFactoryBuilder<?> builder = switch (library) {
			case "simple" -> ClientHttpRequestFactoryBuilder.simple();
			case "apache" -> ClientHttpRequestFactoryBuilder.httpComponents();
			case "jdk" -> ClientHttpRequestFactoryBuilder.jdk();
			case "jetty" -> ClientHttpRequestFactoryBuilder.jetty();
			default -> ClientHttpRequestFactoryBuilder.reactor();
		};
		InstanceRequestFactory factory = new InstanceRequestFactory(builder, null, false);
		// Spring Cloud's load balancer is an interceptor too, which buffers the body.
		RestClient plain = RestClient.builder()
			.requestFactory(factory.originalClient)
			.requestInterceptor((request, body, execution) -> execution.execute(request, body))
			.build();
		RestClient balanced = RestClient.builder()
			.requestFactory(factory)
			.requestInterceptor(context.getBean(FailoverInterceptor.class))
			.build();
		try {
			assertSameResults(library, calls(library), sender(plain), sender(balanced));
			if (library.equals("jetty")) {
				assertABodyIsFollowedOnlyAfter303(sender(balanced));
			}
		}
		finally {
			factory.destroy();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "apache", "jdk", "jetty", "reactor" })
	void webClient(String library) throws Exception {
		ClientHttpConnectorBuilder<?> builder = switch (library) {
			case "apache" -> ClientHttpConnectorBuilder.httpComponents();
			case "jdk" -> ClientHttpConnectorBuilder.jdk();
			case "jetty" -> ClientHttpConnectorBuilder.jetty();
			default -> ClientHttpConnectorBuilder.reactor();
		};
		InstanceConnector connector = new InstanceConnector(builder, null, false);
		WebClient plain = WebClient.builder().clientConnector(connector.originalClient).build();
		WebClient balanced = WebClient.builder()
			.clientConnector(connector)
			.filter(context.getBean(FailoverExchangeFilter.class))
			.build();
		try {
			assertSameResults(library, calls(library), sender(plain), sender(balanced));
			if (library.equals("jetty")) {
				assertABodyIsFollowedOnlyAfter303(sender(balanced));
			}
		}
		finally {
			connector.destroy();
		}
	}

	/** What Jetty itself does after a request with a body depends on timing. */
	private static List<Call> calls(String library) {
		return CALLS.stream().filter((call) -> call.body() == null || !library.equals("jetty")).toList();
	}

	private static void assertABodyIsFollowedOnlyAfter303(Sender balanced) throws IOException {
		for (String method : List.of("POST", "PUT", "PATCH", "DELETE")) {
			Call call = new Call(method, "booking");
			for (int status : List.of(301, 302, 307, 308)) {
				received.clear();
				Throwable failure = catchThrowable(() -> balanced.send(call, "http://" + SERVICE + "/" + status));
				assertThat(failure).as("%s, %d", call, status).hasMessageContaining("/login with the status " + status);
				assertThat(received).containsExactly(method + " /" + status + " booking");
			}
			received.clear();
			assertThat(balanced.send(call, "http://" + SERVICE + "/303")).isEqualTo(200);
			assertThat(received).containsExactly(method + " /303 booking", "GET or HEAD /login");
		}
	}

	private static void assertSameResults(String library, List<Call> calls, Sender plain, Sender balanced) {
		List<String> expected = table(calls, plain, "127.0.0.1:" + server.getAddress().getPort());
		assertThat(expected).contains("GET null, 302: returns 200 after [GET /302, GET /login]");
		DIFFERENCES.lines()
			.map((line) -> line.split(" *\\| "))
			.filter((cells) -> List.of(cells[0].split(", ")).contains(library))
			.forEach((cells) -> expect(expected, cells[1].split(", "), cells[2].split(" "), cells[3]));
		assertThat(table(calls, balanced, SERVICE)).containsExactlyElementsOf(expected);
	}

	private static void expect(List<String> table, String[] calls, String[] statuses, String result) {
		for (Call call : CALLS) {
			if (List.of(calls).contains(call.toString())) {
				for (String status : statuses) {
					String start = call + ", " + status + ": ";
					table.replaceAll((row) -> row.startsWith(start) ? start + outcome(call, status, result) : row);
				}
			}
		}
	}

	private static String outcome(Call call, String status, String result) {
		String first = (call.method() + " /" + status + " " + Objects.toString(call.body(), "")).strip();
		String second = status.equals("303") ? "GET or HEAD" : result;
		return "returns 200 after [" + first + ", " + second + " /login]";
	}

	private static List<String> table(List<Call> calls, Sender sender, String host) {
		List<String> rows = new ArrayList<>();
		for (Call call : calls) {
			for (int status : STATUSES) {
				received.clear();
				String result = result(sender, call, "http://" + host + "/" + status);
				rows.add("%s, %d: %s after %s".formatted(call, status, result, received));
			}
		}
		return rows;
	}

	private static String result(Sender sender, Call call, String url) {
		try {
			return "returns " + sender.send(call, url);
		}
		catch (IOException | RuntimeException ex) {
			return "throws " + ex.getClass().getSimpleName();
		}
	}

	private static Sender sender(Client client) {
		return (call, url) -> {
			byte[] body = call.bytes();
			Map<String, Collection<String>> headers = Map.of();
			if (body != null && body.length > 0) {
				headers = Map.of("Content-Length", List.of(String.valueOf(body.length)));
			}
			Request request = Request.create(Request.HttpMethod.valueOf(call.method()), url, headers, body,
					StandardCharsets.UTF_8, null);
			try (Response response = client.execute(request, new Request.Options())) {
				return response.status();
			}
		};
	}

	private static Sender sender(RestClient client) {
		return (call, url) -> {
			RestClient.RequestBodySpec request = client.method(HttpMethod.valueOf(call.method())).uri(url);
			byte[] body = call.bytes();
			if (body != null) {
				request.body(body);
			}
			return request.retrieve().toBodilessEntity().getStatusCode().value();
		};
	}

	private static Sender sender(WebClient client) {
		return (call, url) -> {
			WebClient.RequestBodySpec request = client.method(HttpMethod.valueOf(call.method())).uri(url);
			byte[] body = call.bytes();
			if (body != null) {
				request.bodyValue(body);
			}
			return request.retrieve()
				.toBodilessEntity()
				.blockOptional(Duration.ofSeconds(10))
				.orElseThrow()
				.getStatusCode()
				.value();
		};
	}

	private record Call(String method, @Nullable String body) {

		byte @Nullable [] bytes() {
			return (this.body != null) ? this.body.getBytes(StandardCharsets.UTF_8) : null;
		}

		@Override
		public String toString() {
			return this.method + " " + ("".equals(this.body) ? "empty" : this.body);
		}

	}

	private record Wrapper(Client delegate) implements Client {

		@Override
		public Response execute(Request request, Request.Options options) throws IOException {
			return this.delegate.execute(request, options);
		}

	}

	private interface Sender {

		int send(Call call, String url) throws IOException;

	}

	@EnableAutoConfiguration
	static class Application {

	}

}
