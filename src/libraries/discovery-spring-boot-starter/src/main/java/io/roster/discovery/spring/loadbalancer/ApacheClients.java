package io.roster.discovery.spring.loadbalancer;

import java.io.InputStream;

import org.apache.hc.client5.http.RouteInfo;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.ChainElement;
import org.apache.hc.client5.http.impl.DefaultHttpRequestRetryStrategy;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.Method;
import org.apache.hc.core5.http.io.entity.InputStreamEntity;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.http.client.HttpComponentsClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.autoconfigure.ClientHttpRequestFactoryBuilderCustomizer;
import org.springframework.boot.http.client.autoconfigure.reactive.ClientHttpConnectorBuilderCustomizer;
import org.springframework.boot.http.client.reactive.HttpComponentsClientHttpConnectorBuilder;
import org.springframework.cloud.openfeign.clientconfig.HttpClient5FeignConfiguration.HttpClientBuilderCustomizer;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * What Apache's clients do otherwise for a load-balanced request. The customizers run
 * before those of the application, so its own connect timeout and retry strategy win.
 */
final class ApacheClients {

	private ApacheClients() {
	}

	/**
	 * The blocking client has a place for others between its redirects. So its builder
	 * stays one that Spring Boot's {@code TestRestTemplate} can set options of.
	 */
	static void observe(HttpClientBuilder client) {
		client.addExecInterceptorAfter(ChainElement.REDIRECT.name(), Attempt.class.getName(),
				(request, scope, chain) -> {
					Attempt attempt = sending(scope.route);
					if (attempt == null) {
						return chain.proceed(request, scope);
					}
					attempt.alone = true;
					ClassicHttpResponse answer = chain.proceed(request, scope);
					attempt.answered(answer.getCode());
					return answer;
				});
	}

	/**
	 * For a builder of the application, whose retry strategy cannot be read, and must
	 * stay for its other calls. No strategy repeats a request whose body is a stream.
	 */
	static void sendPostsOnce(HttpClientBuilder client) {
		client.addExecInterceptorAfter(ChainElement.RETRY.name(), Failover.class.getName(), (request, scope, chain) -> {
			ClassicHttpResponse answer = chain.proceed(request, scope);
			if (answer.getCode() >= HttpStatus.SC_CLIENT_ERROR && !Method.isIdempotent(request.getMethod())
					&& sending(scope.route) != null) {
				request.setEntity(new InputStreamEntity(InputStream.nullInputStream(), null));
			}
			return answer;
		});
	}

	private static @Nullable Attempt sending(@Nullable RouteInfo route) {
		if (route == null) {
			return null;
		}
		HttpHost target = route.getTargetHost();
		return Attempt.sending(target.getSchemeName(), target.getHostName(), target.getPort());
	}

	@Order(Ordered.HIGHEST_PRECEDENCE)
	static final class Blocking implements HttpClientReplacement.Neutral,
			ClientHttpRequestFactoryBuilderCustomizer<HttpComponentsClientHttpRequestFactoryBuilder> {

		/**
		 * A connection manager does not show its configuration. Spring Boot builds the
		 * configuration just before the manager, on the same thread.
		 */
		private static final ThreadLocal<ConnectionConfig.@Nullable Builder> CONFIG = new ThreadLocal<>();

		@Override
		public HttpComponentsClientHttpRequestFactoryBuilder customize(
				HttpComponentsClientHttpRequestFactoryBuilder builder) {
			return builder.withConnectionConfigCustomizer(CONFIG::set)
				.withConnectionManagerCustomizer(Blocking::setConnectTimeout)
				.withHttpClientCustomizer((client) -> client.setRetryStrategy(new AnswersAreFinal()));
		}

		private static void setConnectTimeout(PoolingHttpClientConnectionManagerBuilder connections) {
			ConnectionConfig.Builder config = CONFIG.get();
			CONFIG.remove();
			ConnectionConfig usual = (config != null) ? config.build() : null;
			if (usual != null && usual.getConnectTimeout().equals(ConnectionConfig.DEFAULT.getConnectTimeout())) {
				ConnectionConfig balanced = ConnectionConfig.copy(usual)
					.setConnectTimeout(Timeout.of(Failover.CONNECT_TIMEOUT))
					.build();
				connections.setConnectionConfigResolver((route) -> (sending(route) != null) ? balanced : usual);
			}
		}

	}

	@Order(Ordered.HIGHEST_PRECEDENCE)
	static final class Reactive implements HttpClientReplacement.Neutral,
			ClientHttpConnectorBuilderCustomizer<HttpComponentsClientHttpConnectorBuilder> {

		@Override
		public HttpComponentsClientHttpConnectorBuilder customize(HttpComponentsClientHttpConnectorBuilder builder) {
			return builder.withHttpClientCustomizer((client) -> client.setRetryStrategy(new AnswersAreFinal()));
		}

	}

	@Order(Ordered.HIGHEST_PRECEDENCE)
	static final class Feign implements HttpClientBuilderCustomizer {

		@Override
		public void customize(HttpClientBuilder client) {
			client.setRetryStrategy(new AnswersAreFinal());
		}

	}

	/**
	 * Apache's default repeats every request, also a {@code POST}, after 503 and 429. Its
	 * repetition of an idempotent request without an answer stays: this replaces a kept
	 * connection that a healthy instance has closed.
	 */
	private static final class AnswersAreFinal extends DefaultHttpRequestRetryStrategy {

		@Override
		public boolean retryRequest(HttpResponse response, int count, HttpContext context) {
			return super.retryRequest(response, count, context) && !isBalanced(context);
		}

		/** Spring copies the attributes of a reactive request into the context. */
		private static boolean isBalanced(HttpContext context) {
			return context.getAttribute(Attempt.ATTRIBUTE) != null
					|| sending(HttpClientContext.cast(context).getHttpRoute()) != null;
		}

	}

}
