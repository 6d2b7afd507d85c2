package io.roster.http.problem;

import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.Set;

import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.MethodParameter;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * Rejects a request that sends a field of the body only as a query parameter that the
 * route ignores. Such a request would otherwise succeed with the field's default.
 * <p>
 * Applies to bodies that are records. The APIs of Eureka and Consul read bytes, and are
 * not affected.
 */
@ControllerAdvice
class MisplacedFieldAdvice extends RequestBodyAdviceAdapter {

	private final HttpServletRequest request;

	private final JsonMapper json;

	MisplacedFieldAdvice(HttpServletRequest request, JsonMapper json) {
		this.request = request;
		this.json = json;
	}

	@Override
	public boolean supports(MethodParameter parameter, Type type, Class<? extends HttpMessageConverter<?>> converter) {
		return parameter.getParameterType().isRecord() && this.request.getQueryString() != null;
	}

	@Override
	public Object afterBodyRead(Object body, HttpInputMessage message, MethodParameter parameter, Type type,
			Class<? extends HttpMessageConverter<?>> converter) {
		rejectMisplacedFields(parameter.getParameterType(), body);
		return body;
	}

	@Override
	public @Nullable Object handleEmptyBody(@Nullable Object body, HttpInputMessage message, MethodParameter parameter,
			Type type, Class<? extends HttpMessageConverter<?>> converter) {
		rejectMisplacedFields(parameter.getParameterType(), body);
		return body;
	}

	private void rejectMisplacedFields(Class<?> bodyType, @Nullable Object body) {
		Set<String> ignored = ignoredQueryParameters();
		for (RecordComponent field : bodyType.getRecordComponents()) {
			String name = UnreadableBody.jsonName(field.getAccessor());
			if (ignored.contains(name) && isMissing(name, body)) {
				throw new InvalidRequestException(name,
						"'%s' belongs in the JSON body, and not in the query string.".formatted(name));
			}
		}
	}

	private Set<String> ignoredQueryParameters() {
		Set<String> names = new HashSet<>(UriComponentsBuilder.newInstance()
			.query(this.request.getQueryString())
			.build()
			.getQueryParams()
			.keySet());
		if (this.request.getAttribute(HandlerMapping.BEST_MATCHING_HANDLER_ATTRIBUTE) instanceof HandlerMethod route) {
			for (MethodParameter parameter : route.getMethodParameters()) {
				RequestParam declared = parameter.getParameterAnnotation(RequestParam.class);
				if (declared != null) {
					names.remove(declared.name().isEmpty() ? parameter.getParameter().getName() : declared.name());
				}
			}
		}
		return names;
	}

	private boolean isMissing(String field, @Nullable Object body) {
		return body == null || !this.json.valueToTree(body).hasNonNull(field);
	}

}
