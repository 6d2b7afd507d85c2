package io.roster.discovery.spring.loadbalancer.reactive;

import java.net.URI;
import java.util.function.Consumer;
import java.util.function.Function;

import io.roster.discovery.spring.loadbalancer.Attempt;
import io.roster.discovery.spring.loadbalancer.redirect.ClientPair;
import io.roster.discovery.spring.loadbalancer.redirect.Redirect;
import io.roster.discovery.spring.loadbalancer.redirect.RedirectRules;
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
import org.springframework.http.client.reactive.ReactorClientHttpConnector;

/**
 * The {@code WebClient} counterpart of {@code InstanceRequestFactory}. Sends a
 * load-balanced request with a separate client, and follows redirects only after
 * reporting the instance's response to the {@link Attempt} in the subscriber's context.
 * All other requests use the original client.
 */
public final class InstanceConnector extends ClientPair<ClientHttpConnector> implements ClientHttpConnector {

	/**
	 * Builds only the original client. The client for load-balanced requests is built on
	 * first use.
	 */
	public InstanceConnector(ClientHttpConnectorBuilder<?> builder, @Nullable HttpClientSettings settings,
			boolean customized) {
		super(builder::build, settings, customized);
	}

	@Override
	protected boolean readTimeoutIncludesConnect() {
		return this.originalClient instanceof JettyClientHttpConnector;
	}

	@Override
	public Mono<ClientHttpResponse> connect(HttpMethod method, URI uri,
			Function<? super ClientHttpRequest, Mono<Void>> request) {
		return Mono.deferContextual((context) -> {
			Attempt attempt = context.getOrDefault(Attempt.class, null);
			if (attempt != null && attempt.targets(uri)) {
				return exchange(attempt, method, uri, request);
			}
			return this.originalClient.connect(method, uri, request);
		});
	}

	/**
	 * A customized client follows redirects by itself, so its failure may come from the
	 * target of a redirect, and is not reported here.
	 */
	private Mono<ClientHttpResponse> exchange(Attempt attempt, HttpMethod method, URI uri,
			Function<? super ClientHttpRequest, Mono<Void>> request) {
		if (this.customized) {
			return loadBalancedClient().connect(method, uri, request)
				.doOnNext((response) -> attempt.recordResponse(response.getStatusCode().value()));
		}
		attempt.markDirectExchange();
		HttpHeaders headers = new HttpHeaders();
		return loadBalancedClient()
			.connect(method, uri, (sent) -> request.apply(new AdaptedRequest(sent, true, headers::putAll)))
			.doOnError(attempt::recordFailure)
			.flatMap((response) -> {
				attempt.recordResponse(response.getStatusCode().value());
				return followRedirects(response, method, uri, headers, request, Redirect.MAX_REDIRECTS);
			});
	}

	/**
	 * Uses the same client as the first request, because that client may have received a
	 * cookie. The {@code headers} are those of the previous request, and serve only to
	 * check for credentials.
	 */
	private Mono<ClientHttpResponse> followRedirects(ClientHttpResponse response, HttpMethod method, URI uri,
			HttpHeaders headers, Function<? super ClientHttpRequest, Mono<Void>> request, int remainingRedirects) {
		int status = response.getStatusCode().value();
		Redirect redirect = Redirect.of(method, uri, status, response.getHeaders().getFirst(HttpHeaders.LOCATION),
				redirectRules(), isApache());
		if (redirect == null || remainingRedirects == 0 || !shouldFollow(redirect, uri, headers)) {
			return Mono.just(response);
		}
		redirect.removeInapplicableHeaders(headers);
		Function<ClientHttpRequest, Mono<Void>> next = (sent) -> {
			Consumer<HttpHeaders> adaptHeaders = (nextHeaders) -> {
				redirect.removeInapplicableHeaders(nextHeaders);
				if (!redirect.sameServer()) {
					sent.getCookies().clear();
				}
			};
			ClientHttpRequest adapted = new AdaptedRequest(sent, redirect.sameBody(), adaptHeaders);
			if (rejectsBody(redirect, status)) {
				return request.apply(new RequestWithoutBody(adapted, redirect, status));
			}
			return request.apply(adapted);
		};
		return response.getBody()
			.doOnNext(DataBufferUtils.releaseConsumer())
			.then(Mono.defer(() -> loadBalancedClient().connect(redirect.method(), redirect.uri(), next)))
			.flatMap((nextResponse) -> followRedirects(nextResponse, redirect.method(), redirect.uri(), headers, next,
					remainingRedirects - 1));
	}

	private boolean isApache() {
		return this.originalClient instanceof HttpComponentsClientHttpConnector;
	}

	/**
	 * Apache's client fails if a redirect asks for the body again. With Jetty's client,
	 * timing decides whether a redirect fails after a request with a body.
	 */
	private boolean rejectsBody(Redirect redirect, int status) {
		if (this.originalClient instanceof JettyClientHttpConnector) {
			return !Redirect.confirmsRequest(status);
		}
		return isApache() && redirect.sameBody();
	}

	private RedirectRules redirectRules() {
		if (this.originalClient instanceof ReactorClientHttpConnector) {
			return RedirectRules.REACTOR_NETTY;
		}
		return RedirectRules.STANDARD;
	}

	/** Imitates the redirect rules of the original client. */
	private boolean shouldFollow(Redirect redirect, URI from, HttpHeaders headers) {
		if (isApache() && redirect.exposesCredentials(headers)) {
			return false;
		}
		if (this.settings.redirects() == HttpRedirects.DONT_FOLLOW) {
			return false;
		}
		boolean refusesDowngrade = redirect.leavesTls(from) && this.originalClient instanceof JdkClientHttpConnector;
		return !refusesDowngrade;
	}

	/**
	 * Request decorator that fails when a body is written.
	 */
	private static final class RequestWithoutBody extends ClientHttpRequestDecorator {

		private final Redirect redirect;

		private final int status;

		RequestWithoutBody(ClientHttpRequest request, Redirect redirect, int status) {
			super(request);
			this.redirect = redirect;
			this.status = status;
		}

		@Override
		public Mono<Void> writeWith(Publisher<? extends DataBuffer> body) {
			return reject();
		}

		@Override
		public Mono<Void> writeAndFlushWith(Publisher<? extends Publisher<? extends DataBuffer>> body) {
			return reject();
		}

		private Mono<Void> reject() {
			return Mono.error(this.redirect.notFollowedAfterBody(this.status));
		}

	}

	/**
	 * Request decorator that passes the headers to a callback just before they are sent.
	 * If {@code withBody} is {@code false}, a write ignores the body and only completes
	 * the request.
	 */
	private static final class AdaptedRequest extends ClientHttpRequestDecorator {

		private final boolean withBody;

		private final Consumer<HttpHeaders> headersCallback;

		AdaptedRequest(ClientHttpRequest request, boolean withBody, Consumer<HttpHeaders> headersCallback) {
			super(request);
			this.withBody = withBody;
			this.headersCallback = headersCallback;
		}

		@Override
		public Mono<Void> writeWith(Publisher<? extends DataBuffer> body) {
			if (!this.withBody) {
				return setComplete();
			}
			return prepareDelegate().writeWith(body);
		}

		@Override
		public Mono<Void> writeAndFlushWith(Publisher<? extends Publisher<? extends DataBuffer>> body) {
			if (!this.withBody) {
				return setComplete();
			}
			return prepareDelegate().writeAndFlushWith(body);
		}

		@Override
		public Mono<Void> setComplete() {
			return prepareDelegate().setComplete();
		}

		private ClientHttpRequest prepareDelegate() {
			this.headersCallback.accept(getHeaders());
			return getDelegate();
		}

	}

}
