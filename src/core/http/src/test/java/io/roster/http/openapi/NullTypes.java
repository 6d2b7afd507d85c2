package io.roster.http.openapi;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Removes the alternative {@code null} from schemas, so that each field has one type. */
public final class NullTypes {

	private NullTypes() {
	}

	public static JsonNode readWithout(String openApi) {
		JsonNode document = JsonMapper.shared().readTree(openApi);
		remove(document);
		return document;
	}

	private static void remove(JsonNode node) {
		if (node instanceof ObjectNode schema) {
			if (schema.at("/type/1").asString("").equals("null")) {
				schema.set("type", schema.at("/type/0"));
			}
			if (schema.at("/oneOf/1/type").asString("").equals("null")) {
				schema.setAll((ObjectNode) schema.remove("oneOf").get(0));
			}
		}
		node.forEach(NullTypes::remove);
	}

}
