package io.roster.http.problem;

import java.util.List;

import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.LogicalType;

import org.springframework.boot.jackson.autoconfigure.JsonMapperBuilderCustomizer;

/**
 * Disables Jackson's coercion of other scalar values to strings, integers and booleans.
 * For example, {@code "data": 30} is rejected for a string, and {@code "port": "30"} for
 * an integer. The other strictness settings are in {@code application.yaml}.
 */
public final class StrictJson implements JsonMapperBuilderCustomizer {

	@Override
	public void customize(JsonMapper.Builder builder) {
		rejectCoercion(builder, LogicalType.Textual, CoercionInputShape.Integer, CoercionInputShape.Float,
				CoercionInputShape.Boolean);
		rejectCoercion(builder, LogicalType.Integer, CoercionInputShape.String, CoercionInputShape.EmptyString,
				CoercionInputShape.Float, CoercionInputShape.Boolean);
		rejectCoercion(builder, LogicalType.Boolean, CoercionInputShape.String, CoercionInputShape.EmptyString,
				CoercionInputShape.Integer);
	}

	private static void rejectCoercion(JsonMapper.Builder builder, LogicalType type, CoercionInputShape... shapes) {
		builder.withCoercionConfig(type,
				(target) -> List.of(shapes).forEach((shape) -> target.setCoercion(shape, CoercionAction.Fail)));
	}

}
