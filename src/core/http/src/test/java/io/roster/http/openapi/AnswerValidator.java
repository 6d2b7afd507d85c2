package io.roster.http.openapi;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.util.AntPathMatcher;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Validates the JSON answers of a service against the OpenAPI document that it serves.
 */
public final class AnswerValidator {

	private static final AntPathMatcher PATHS = new AntPathMatcher();

	private final SchemaRegistry registry = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);

	private final Map<JsonNode, Schema> schemas = new ConcurrentHashMap<>();

	private volatile JsonNode document = MissingNode.getInstance();

	/**
	 * Reads the document from the first server that serves it. Building it takes seconds.
	 */
	public synchronized void loadOnce(HttpClient http, String server) {
		if (!this.document.isMissingNode()) {
			return;
		}
		try {
			HttpRequest request = HttpRequest.newBuilder(URI.create(server + "/v3/api-docs"))
				.timeout(Duration.ofMinutes(3))
				.build();
			HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
			if (response.statusCode() == 200) {
				this.document = JsonMapper.shared()
					.readTree(response.body().replace("#/components/schemas/", "#/$defs/"));
			}
		}
		catch (IOException ex) {
			// This server uses TLS, or has not started yet.
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/** Returns the response, or fails if it contradicts its documented operation. */
	public HttpResponse<String> validate(HttpResponse<String> response) {
		String type = response.headers().firstValue("Content-Type").orElse("").split(";", 2)[0];
		if (type.endsWith("json")) {
			validate(response.request().method(), response.uri().getRawPath(), response.statusCode(), type,
					response.body());
		}
		return response;
	}

	public void validate(String method, String path, int status, String type, String body) {
		JsonNode paths = this.document.path("paths");
		String template = paths.propertyNames()
			.stream()
			.filter((each) -> PATHS.match(each, path))
			.min(PATHS.getPatternComparator(path))
			.orElse("");
		JsonNode responses = paths.path(template).path(method.toLowerCase(Locale.ROOT)).path("responses");
		if (responses.isMissingNode()) {
			return;
		}
		String key = responses.has(Integer.toString(status)) ? Integer.toString(status) : "default";
		JsonNode schema = responses.path(key).path("content").path(type).path("schema");
		assertThat(schema.isObject()).as("%s %s documents %d as %s", method, template, status, type).isTrue();
		assertThat(this.schemas.computeIfAbsent(schema, this::compile).validate(JsonMapper.shared().readTree(body)))
			.as("differences of %s %s %d from its schema", method, template, status)
			.isEmpty();
	}

	private Schema compile(JsonNode schema) {
		ObjectNode root = (ObjectNode) schema.deepCopy();
		root.set("$defs", this.document.at("/components/schemas"));
		return this.registry.getSchema(root);
	}

}
