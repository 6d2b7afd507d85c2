package io.roster.http.access;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.http.HttpMethod;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.RequestMappingInfoHandlerMapping;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Calls each endpoint of a service with all kinds of credentials. Whoever adds an
 * endpoint says who may call it, or a test fails.
 */
public final class EndpointCalls {

	/** What is open to everybody. */
	static final String OPEN = "open";

	private static final Set<String> METHODS = Set.of("GET", "HEAD", "OPTIONS", "POST", "PUT", "PATCH", "DELETE");

	private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final ApplicationContext context;

	private final String url;

	/** Signed once, because a signature takes longer than a call. */
	private final Map<Role, String> tokens = new EnumMap<>(Role.class);

	private final String roleless;

	private final String expired;

	/**
	 * Calls a running service.
	 * @param context the service, which listens on this machine
	 * @param issuer whom it trusts
	 */
	public EndpointCalls(ApplicationContext context, TokenIssuer issuer) {
		this.context = context;
		this.url = "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");
		for (Role role : Role.values()) {
			this.tokens.put(role, issuer.token("a-" + role.text(), role.text()));
		}
		this.roleless = issuer.token("roleless");
		this.expired = issuer.expired("late", "operator");
	}

	/**
	 * All endpoints of the service, each as {@code GET /path/{variable}}.
	 */
	public Set<String> endpoints() {
		Set<String> endpoints = new TreeSet<>();
		this.context.getBeansOfType(RequestMappingInfoHandlerMapping.class)
			.values()
			.forEach((mapping) -> mapping.getHandlerMethods().keySet().forEach((info) -> add(endpoints, info)));
		return endpoints;
	}

	private static void add(Set<String> endpoints, RequestMappingInfo info) {
		Set<RequestMethod> methods = info.getMethodsCondition().getMethods();
		for (String path : info.getPatternValues()) {
			(methods.isEmpty() ? Set.of(RequestMethod.GET) : methods)
				.forEach((method) -> endpoints.add(method + " " + path));
		}
	}

	/**
	 * Checks that everybody without the role that each endpoint needs is refused, and
	 * that nobody else is; and so with every other method at the same paths.
	 * @param deeds what each endpoint does, as it is in the table of roles in
	 * src/docs/how-to/secure.md: {@code instances: register}
	 */
	public void verify(Map<String, String> deeds) throws IOException, InterruptedException {
		Set<String> endpoints = endpoints();
		assertThat(endpoints).containsExactlyInAnyOrderElementsOf(deeds.keySet());
		RoleTable table = RoleTable.read();
		Map<String, String> open = new TreeMap<>();
		for (Map.Entry<String, String> endpoint : deeds.entrySet()) {
			String role = table.role(endpoint.getValue());
			String path = endpoint.getKey().substring(endpoint.getKey().indexOf(' ') + 1);
			open.merge(path, role, (one, other) -> one.equals(OPEN) ? one : other);
			verify(endpoint.getKey(), role);
			if (!role.equals(OPEN)) {
				verifyDescribed(endpoint.getKey(), role);
			}
			if (endpoint.getKey().startsWith("GET ")) {
				verify("HEAD " + path, role);
				endpoints.add("HEAD " + path);
			}
		}
		for (Map.Entry<String, String> path : open.entrySet()) {
			for (String method : METHODS) {
				if (!endpoints.contains(method + " " + path.getKey())) {
					verifyNothing(method + " " + path.getKey(), path.getValue().equals(OPEN));
				}
			}
		}
	}

	/**
	 * Checks that each endpoint accepts the role that it needs, and refuses the next
	 * lower role and a caller without credentials. This takes about a fifth of the calls
	 * of {@link #verify(Map)}.
	 * @param deeds what each endpoint does, as for {@link #verify(Map)}
	 */
	public void verifyMinimumRoles(Map<String, String> deeds) throws IOException, InterruptedException {
		assertThat(endpoints()).containsExactlyInAnyOrderElementsOf(deeds.keySet());
		RoleTable table = RoleTable.read();
		for (Map.Entry<String, String> deed : deeds.entrySet()) {
			String endpoint = deed.getKey();
			String role = table.role(deed.getValue());
			if (role.equals(OPEN)) {
				assertThat(call(endpoint, null).status).as(endpoint).isNotIn(401, 403);
			}
			else {
				verifyDescribed(endpoint, role);
				verifyMinimumRole(endpoint, Role.find(role).orElseThrow());
			}
		}
	}

	private void verifyMinimumRole(String endpoint, Role needed) throws IOException, InterruptedException {
		String lower = switch (needed) {
			case VIEWER -> this.roleless;
			case CLIENT -> this.tokens.get(Role.VIEWER);
			case OPERATOR -> this.tokens.get(Role.CLIENT);
		};
		assertRefused(endpoint, call(endpoint, null), 401, "unauthenticated");
		assertRefused(endpoint, call(endpoint, lower), 403, "forbidden");
		if (endpoint.startsWith("GET ")) {
			String head = endpoint.replaceFirst("GET", "HEAD");
			assertRefused(head, call(head, lower), 403, "forbidden");
		}
		Answer answer = call(endpoint, this.tokens.get(needed));
		assertThat(answer.status).as("%s as %s: %s", endpoint, needed, answer.text).isNotIn(401, 403);
	}

	/** The API's description names the role. */
	private void verifyDescribed(String endpoint, String role) {
		String[] call = endpoint.split(" ", 2);
		assertThat(this.context.getBean(AccessRules.class).minimumRole(HttpMethod.valueOf(call[0]), call[1]).text())
			.as(endpoint)
			.isEqualTo(role);
	}

	private void verify(String endpoint, String role) throws IOException, InterruptedException {
		verifyStrangers(endpoint, role.equals(OPEN));
		if (!role.equals(OPEN)) {
			verifyRoles(endpoint, Role.find(role).orElseThrow());
		}
	}

	/**
	 * A method that a path does not have. Only an operator is told so of one that changes
	 * something.
	 */
	private void verifyNothing(String endpoint, boolean open) throws IOException, InterruptedException {
		List<Integer> told = endpoint.startsWith("OPTIONS ") ? List.of(200) : List.of(405, 404);
		boolean safe = endpoint.matches("(?:GET|HEAD|OPTIONS) .*");
		assertThat(call(endpoint, null).status).as(endpoint)
			.isIn(open ? Stream.concat(told.stream(), Stream.of(401)).toList() : List.of(401));
		for (Role role : open ? List.<Role>of() : List.of(Role.values())) {
			Answer answer = call(endpoint, this.tokens.get(role));
			assertThat(answer.status).as("%s as %s: %s", endpoint, role, answer.text)
				.isIn((safe || role == Role.OPERATOR) ? told : List.of(403));
		}
	}

	private void verifyStrangers(String endpoint, boolean open) throws IOException, InterruptedException {
		Answer none = call(endpoint, null);
		if (open) {
			assertThat(none.status).as(endpoint).isNotIn(401, 403);
		}
		else {
			assertRefused(endpoint, none, 401, "unauthenticated");
			assertThat(none.challenge).isEqualTo("Bearer");
		}
		String[] wrong = { TestKey.make("nobody", "operator").value(), this.expired, "not-a-token" };
		for (String token : wrong) {
			Answer answer = call(endpoint, token);
			assertRefused(endpoint, answer, 401, "unauthenticated");
			assertThat(answer.challenge).startsWith("Bearer error=\"invalid_token\"");
			assertThat(answer.text).doesNotContain(token);
		}
	}

	private void verifyRoles(String endpoint, Role needed) throws IOException, InterruptedException {
		assertRefused(endpoint, call(endpoint, this.roleless), 403, "forbidden");
		for (Role role : Role.values()) {
			Answer answer = call(endpoint, this.tokens.get(role));
			if (role.includes(needed)) {
				assertThat(answer.status).as("%s as %s: %s", endpoint, role, answer.text).isNotIn(401, 403);
			}
			else {
				assertRefused(endpoint, answer, 403, "forbidden");
				assertThat(endpoint.startsWith("HEAD ") ? needed.text() + role.text() : answer.text)
					.contains(needed.text(), role.text());
			}
		}
	}

	private static void assertRefused(String endpoint, Answer answer, int status, String type) {
		assertThat(answer.status).as("%s: %s", endpoint, answer.text).isEqualTo(status);
		if (endpoint.startsWith("HEAD ")) {
			return;
		}
		assertThat(answer.type).as(endpoint).isEqualTo("application/problem+json");
		assertThat(answer.text).contains("\"urn:roster:problem:" + type + "\"");
	}

	/**
	 * Makes one call, with an empty object as its body where it may have one.
	 */
	private Answer call(String endpoint, @Nullable String token) throws IOException, InterruptedException {
		String method = endpoint.substring(0, endpoint.indexOf(' '));
		String path = endpoint.substring(endpoint.indexOf(' ') + 1)
			.replace("{lease}", UUID.randomUUID().toString())
			.replaceAll("/\\*\\*$", "/x")
			.replaceAll("\\{[^}]*}", "x");
		HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(this.url + path))
			.timeout(Duration.ofMinutes(3))
			.method(method, method.matches("PUT|POST") ? BodyPublishers.ofString("{}") : BodyPublishers.noBody())
			.header("Content-Type", "application/json");
		if (token != null) {
			request.header("Authorization", "Bearer " + token);
		}
		HttpResponse<InputStream> response = this.http.send(request.build(), BodyHandlers.ofInputStream());
		try (InputStream body = response.body()) {
			String type = response.headers().firstValue("Content-Type").orElse("");
			// A stream has no end. Read all other bodies: closing an unread body can
			// close a connection that the client has already given to the next call.
			boolean endless = type.startsWith("text/event-stream") && !method.equals("HEAD");
			String text = endless ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8);
			String challenge = response.headers().firstValue("WWW-Authenticate").orElse("");
			return new Answer(response.statusCode(), type, challenge, text);
		}
	}

	private record Answer(int status, String type, String challenge, String text) {
	}

}
