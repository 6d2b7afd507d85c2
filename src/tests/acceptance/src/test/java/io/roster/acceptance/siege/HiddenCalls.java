package io.roster.acceptance.siege;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.roster.ensemble.RefusingPort;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * What registry-server answers to clients of Eureka and Consul. Its OpenAPI document does
 * not describe these calls, because others do.
 */
final class HiddenCalls {

	private static final JsonMapper JSON = JsonMapper.builder().build();

	private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");

	/** With the names of all parameters, and an example of the body. */
	private static final String CALLS = """
			GET /eureka/apps
			GET /eureka/v2/apps
			GET /eureka/apps/delta
			GET /eureka/apps/{app}
			GET /eureka/apps/{app}/{id}
			GET /eureka/instances/{id}
			GET /eureka/vips/{id}
			GET /eureka/svips/{id}
			POST /eureka/apps/{app} {"instance":{"hostName":"127.0.0.1","port":{"$":9001,"@enabled":"true"},\
			"status":"UP","vipAddress":"siege-a","instanceId":"siege-b","metadata":{"a":"b"},\
			"leaseInfo":{"durationInSecs":5}}}
			PUT /eureka/apps/{app}/{id}?status&lastDirtyTimestamp
			DELETE /eureka/apps/{app}/{id}
			PUT /eureka/apps/{app}/{id}/status?value&lastDirtyTimestamp
			DELETE /eureka/apps/{app}/{id}/status
			PUT /eureka/apps/{app}/{id}/metadata?colour
			POST /eureka/peerreplication/batch {"replicationList":[{"appName":"SIEGE-A","id":"siege-b",\
			"action":"Register","instanceInfo":{"hostName":"127.0.0.1","port":{"$":9001,"@enabled":"true"},\
			"status":"UP"}}]}
			GET /v1/agent/services
			GET /v1/agent/service/{id}
			GET /v1/agent/checks
			GET /v1/agent/self
			GET /v1/status/leader
			GET /v1/catalog/services?index&wait
			GET /v1/catalog/service/{name}?index&wait&tag
			GET /v1/catalog/nodes
			GET /v1/health/service/{name}?index&wait&passing&tag
			GET /v1/health/checks/{name}
			GET /v1/health/state/{state}
			PUT /v1/agent/service/register?replace-existing-checks {"Name":"siege-a","ID":"siege-b",\
			"Address":"127.0.0.1","Port":9001,"Tags":["a"],"Meta":{"zone":"a"},"Check":{"TTL":"10s"}}
			PUT /v1/agent/service/deregister/{id}
			PUT /v1/agent/service/maintenance/{id}?enable
			PUT /v1/agent/check/register {"Name":"siege-a","ServiceID":"siege-b","TCP":"%s",\
			"Interval":"1s","Timeout":"1m"}
			PUT /v1/agent/check/deregister/{id}
			PUT /v1/agent/check/pass/{id}?note
			PUT /v1/agent/check/update/{id} {"Status":"critical","Output":"a"}
			""".formatted(RefusingPort.address());

	private HiddenCalls() {
	}

	static List<Operation> all() {
		return CALLS.lines().flatMap((call) -> operation(call.split(" ", 3))).toList();
	}

	/** As if a document described it. */
	private static Stream<Operation> operation(String[] call) {
		String[] target = call[1].split("\\?", 2);
		ObjectNode document = JSON.createObjectNode();
		ObjectNode operation = document.putObject("paths")
			.putObject(target[0])
			.putObject(call[0].toLowerCase(Locale.ROOT));
		VARIABLE.matcher(target[0]).results().forEach((name) -> parameter(operation, name.group(1), "path"));
		Arrays.stream((target.length > 1) ? target[1].split("&") : new String[0])
			.forEach((name) -> parameter(operation, name, "query"));
		if (call.length > 2) {
			operation.putObject("requestBody")
				.putObject("content")
				.putObject("application/json")
				.set("schema", schema(JSON.readTree(call[2])));
		}
		return Operation.of(document).stream();
	}

	private static void parameter(ObjectNode operation, String name, String in) {
		operation.withArray("parameters").addObject().put("name", name).put("in", in);
	}

	private static ObjectNode schema(JsonNode example) {
		ObjectNode schema = JSON.createObjectNode();
		if (example.isObject()) {
			ObjectNode properties = schema.put("type", "object").putObject("properties");
			example.properties().forEach((property) -> properties.set(property.getKey(), schema(property.getValue())));
		}
		else if (example.isArray()) {
			schema.put("type", "array").set("items", schema(example.get(0)));
		}
		else if (example.isNumber()) {
			schema.put("type", "integer");
		}
		else {
			schema.put("type", "string").putArray("enum").add(example.asString());
		}
		return schema;
	}

}
