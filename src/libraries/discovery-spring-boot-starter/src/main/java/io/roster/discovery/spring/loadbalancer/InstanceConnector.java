package io.roster.discovery.spring.loadbalancer;

import java.net.URI;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;

import org.springframework.boot.http.client.HttpClientSettings;
import org.springframework.boot.http.client.HttpRedirects;
import org.springframework.boot.http.client.reactive.ClientHttpConnectorBuilder;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.reactive.ClientHttpConnector;
import org.springframework.http.client.reactive.ClientHttpRequest;
import org.springframework.http.client.reactive.ClientHttpRequestDecorator;
import org.springframework.http.client.reactive.ClientHttpResponse;
import org.springframework.http.client.reactive.HttpComponentsClientHttpConnector;
import org.springframework.http.client.reactive.JdkClientHttpConnector;
import org.springframework.http.client.reactive.JettyClientHttpConnector;

/**
 * The {@code WebClient} counterpart of {@link InstanceRequestFactory}. Sends a
 * load-balanced request with a separate client, and follows redirects only after
 * reporting the instance's response to the {@link Attempt} in the subscriber's context.
 * All other requests use the original client.
 */
final class InstanceConnector extends ClientPair<ClientHttpConnector> implements ClientHttpConnector {

	InstanceConnector(ClientHttpConnectorBuilder<?> builder, @Nullable HttpClientSettings settings,
			boolean customized) {
		super(builder::build, settings, customized);
	}

	@Override
	boolean timesWholeExchange() {
		return this.usual instanceof JettyClientHttpConnector;
	}

	@Override
	public Mono<ClientHttpResponse> connect(HttpMethod method, URI uri,
			Function<? super ClientHttpRequest, Mono<Void>> request) {
		return Mono.deferContextual((context) -> {
			Attempt attempt = context.getOrDefault(Attempt.class, null);
			if (attempt != null && attempt.isTo(uri)) {
				return exchange(attempt, method, uri, request);
			}
			return this.usual.connect(method, uri, request);
		});
	}

	/**
	 * Sends a request to the instance and reports the outcome to the attempt. Then
	 * follows redirects, unless the client is customized and follows them by itself.
	 */
	private Mono<ClientHttpResponse> exchange(Attempt attempt, HttpMethod method, URI uri,
			Function<? super ClientHttpRequest, Mono<Void>> request) {
		if (this.customized) {
			return balanced().connect(method, uri, request)
				.doOnNext((answer) -> attempt.answered(answer.getStatusCode().value()));
		}
		attempt.alone = true;
		HttpHeaders headers = new HttpHeaders();
		return balanced().connect(method, uri, (sent) -> request.apply(new AdaptedRequest(sent, true, headers::putAll)))
			.doOnError(attempt::failed)
			.flatMap((answer) -> {
				attempt.answered(answer.getStatusCode().value());
				return followed(answer, method, uri, headers, request, Redirect.MOST);
			});
	}

	/**
	 * Follows redirects up to the given limit, and emits the final response. Uses the
	 * same client as the first request, because that client may have received a cookie.
	 */
	private Mono<ClientHttpResponse> followed(ClientHttpResponse answer, HttpMethod method, URI uri,
			HttpHeaders headers, Function<? super ClientHttpRequest, Mono<Void>> request, int most) {
		Redirect redirect = Redirect.of(method, uri, answer.getStatusCode().value(),
				answer.getHeaders().getFirst(HttpHeaders.LOCATION), isApache());
		if (redirect == null || most == 0 || !follows(redirect, uri, headers)) {
			return Mono.just(answer);
		}
		redirect.adapt(headers);
		Function<ClientHttpRequest, Mono<Void>> next = (sent) -> {
			Consumer<HttpHeaders> adaptHeaders = (nextHeaders) -> {
				redirect.adapt(nextHeaders);
				if (!redirect.sameServer()) {
					sent.getCookies().clear();
				}
			};
			return request.apply(new AdaptedRequest(sent, redirect.sameBody(), adaptHeaders));
		};
		return answer.getBody()
			.doOnNext(DataBufferUtils.releaseConsumer())
			.then(Mono.defer(() -> balanced().connect(redirect.method(), redirect.uri(), next)))
			.flatMap((second) -> followed(second, redirect.method(), redirect.uri(), headers, next, most - 1));
	}

	private boolean isApache() {
		return this.usual instanceof HttpComponentsClientHttpConnector;
	}

	/**
	 * Returns whether the original client would follow the redirect. Apache's client does
	 * not take credentials to another server, and the JDK's client does not go from HTTPS
	 * to HTTP.
	 */
	private boolean follows(Redirect redirect, URI from, HttpHeaders headers) {
		if (isApache() && redirect.takesCredentials(headers)) {
			return false;
		}
		if (this.settings.redirects() == HttpRedirects.DONT_FOLLOW) {
			return false;
		}
		boolean refusesDowngrade = redirect.leavesTls(from) && this.usual instanceof JdkClientHttpConnector;
		return !refusesDowngrade;
	}

	/**
	 * Request decorator that passes the headers to a callback just before they are sent,
	 * and optionally omits the body.
	 */
	private static final class AdaptedRequest extends ClientHttpRequestDecorator {

		private final boolean withBody;

		private final Consumer<HttpHeaders> headers;

		AdaptedRequest(ClientHttpRequest request, boolean withBody, Consumer<HttpHeaders> headers) {
			super(request);
			this.withBody = withBody;
			this.headers = headers;
		}

		@Override
		public Mono<Void> writeWith(Publisher<? extends DataBuffer> body) {
			if (!this.withBody) {
				return setComplete();
			}
			return adapted().writeWith(body);
		}

		@Override
		public Mono<Void> writeAndFlushWith(Publisher<? extends Publisher<? extends DataBuffer>> body) {
			if (!this.withBody) {
				return setComplete();
			}
			return adapted().writeAndFlushWith(body);
		}

		@Override
		public Mono<Void> setComplete() {
			return adapted().setComplete();
		}

		/**
		 * Invokes the callback with the headers, and returns the underlying request.
		 */
		private ClientHttpRequest adapted() {
			this.headers.accept(getHeaders());
			return getDelegate();
		}

	}

}
