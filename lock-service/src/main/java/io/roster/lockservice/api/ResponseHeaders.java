package io.roster.lockservice.api;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.ResolvableType;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpOutputMessage;
import org.springframework.http.MediaType;
import org.springframework.http.converter.HttpMessageConverters;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.stereotype.Component;
import org.springframework.util.FastByteArrayOutputStream;
import org.springframework.web.HttpMediaTypeNotAcceptableException;
import org.springframework.web.accept.HeaderContentNegotiationStrategy;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Sets the headers that all API responses share: {@code Cache-Control: no-store}, and
 * {@code Content-Length} for JSON. A response of unknown length is sent in chunks, which
 * takes a second write to the connection, and such writes are the most expensive part of
 * a response.
 */
@Component
@RequiredArgsConstructor
class ResponseHeaders implements HandlerInterceptor, WebMvcConfigurer {

	private static final @Nullable String NO_STORE = CacheControl.noStore().getHeaderValue();

	private final JsonMapper json;

	@Override
	public void configureMessageConverters(HttpMessageConverters.ServerBuilder builder) {
		builder.withJsonConverter(new SizedJsonConverter(this.json));
	}

	@Override
	public void addInterceptors(InterceptorRegistry registry) {
		registry.addInterceptor(this).addPathPatterns("/api/**");
		registry.addInterceptor(new AcceptHeaderInterceptor())
			.addPathPatterns("/api/v1/locks/**", "/api/v1/multi-locks/**");
	}

	@Override
	public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
		forbidCaching(response);
		return true;
	}

	static void forbidCaching(HttpServletResponse response) {
		response.setHeader(HttpHeaders.CACHE_CONTROL, NO_STORE);
	}

	/**
	 * Interceptor that rejects a request other than {@code GET} or {@code HEAD} with
	 * status 406 if it does not accept JSON. Spring MVC would only do so after the call
	 * has already changed a lock.
	 */
	private static final class AcceptHeaderInterceptor implements HandlerInterceptor {

		private static final List<MediaType> JSON = List.of(MediaType.APPLICATION_JSON,
				new MediaType("application", "*+json"));

		@Override
		public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler)
				throws HttpMediaTypeNotAcceptableException {
			boolean readOnly = request.getMethod().equals("GET") || request.getMethod().equals("HEAD");
			if (!readOnly && !acceptsJson(request)) {
				throw new HttpMediaTypeNotAcceptableException(JSON);
			}
			return true;
		}

		private static boolean acceptsJson(HttpServletRequest request) throws HttpMediaTypeNotAcceptableException {
			List<MediaType> acceptedTypes = new HeaderContentNegotiationStrategy()
				.resolveMediaTypes(new ServletWebRequest(request));
			return acceptedTypes.stream().anyMatch((accepted) -> JSON.stream().anyMatch(accepted::isCompatibleWith));
		}

	}

	/**
	 * JSON converter that buffers the body in order to set {@code Content-Length}.
	 */
	private static final class SizedJsonConverter extends JacksonJsonHttpMessageConverter {

		SizedJsonConverter(JsonMapper json) {
			super(json);
		}

		@Override
		protected void writeInternal(Object value, ResolvableType type, HttpOutputMessage message,
				@Nullable Map<String, Object> hints) throws IOException {
			FastByteArrayOutputStream body = new FastByteArrayOutputStream();
			super.writeInternal(value, type, new BufferedOutputMessage(body, message.getHeaders()), hints);
			message.getHeaders().setContentLength(body.size());
			body.writeTo(message.getBody());
		}

	}

	/**
	 * An output message that writes to a buffer. The components are named so that their
	 * accessors implement {@link HttpOutputMessage}.
	 */
	private record BufferedOutputMessage(OutputStream getBody, HttpHeaders getHeaders) implements HttpOutputMessage {

	}

}
