package io.roster.acceptance.siege;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;

/**
 * Calls all that the services describe, with random roles and random values.
 */
final class RandomCalls implements Attack {

	private static final List<String> METHODS = List.of("GET", "HEAD", "OPTIONS", "POST", "PUT", "PATCH", "DELETE",
			"TRACE", "PROPFIND");

	private static final List<String> ROLES = List.of("viewer", "client", "operator", "nobody");

	/** One call in so many is not as the document says. */
	private static final int WRONG = 10;

	private final List<Target> targets;

	private final List<String> others;

	private final Findings findings;

	/**
	 * Prepares the calls.
	 * @param targets whom to call
	 * @param others names of things of other clients: an operator may remove these, so
	 * operators do not learn them
	 * @param findings takes what is wrong with an answer
	 */
	RandomCalls(List<Target> targets, List<String> others, Findings findings) {
		this.targets = targets;
		this.others = others;
		this.findings = findings;
	}

	@Override
	public void strike(Random random) throws IOException {
		String role = ROLES.get(random.nextInt(ROLES.size()));
		RandomValues values = new RandomValues(random, role.equals("operator") ? List.of() : this.others);
		Target target = values.pick(this.targets);
		Operation operation = values.pick(target.operations());
		String method = values.oneIn(WRONG) ? values.pick(METHODS) : operation.method();
		String path = path(operation, values);
		String key = target.keys().getOrDefault(role, "rk_wrong");
		String body = operation.body().isMissingNode() ? "" : values.json(operation);
		RawHttp.Answer answer = RawHttp.send(target.port(), RawHttp.request(method, path, key, body));
		this.findings.check("%s: %s %s".formatted(target.name(), method, operation.path()), answer,
				!method.equals("HEAD") && operation.hasProblems(),
				() -> "%s as %s, body %s".formatted(path, role, body));
	}

	private static String path(Operation operation, RandomValues values) {
		String path = operation.path();
		for (JsonNode parameter : parameters(operation, "path")) {
			path = path.replace("{" + parameter.path("name").asString() + "}", value(parameter, values));
		}
		String query = parameters(operation, "query").stream()
			.filter((parameter) -> !values.oneIn(3))
			.map((parameter) -> parameter.path("name").asString() + "=" + value(parameter, values))
			.collect(Collectors.joining("&"));
		return query.isEmpty() ? path : path + "?" + query;
	}

	private static List<JsonNode> parameters(Operation operation, String in) {
		return operation.parameters().stream().filter((each) -> each.path("in").asString().equals(in)).toList();
	}

	private static String value(JsonNode parameter, RandomValues values) {
		String text = values.text(parameter.path("name").asString(), parameter.path("schema"));
		return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
	}

}
