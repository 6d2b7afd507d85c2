package io.roster.discovery.spring.loadbalancer.blocking;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;

import io.roster.discovery.spring.loadbalancer.Attempt;
import io.roster.discovery.spring.loadbalancer.CurrentAttempt;
import io.roster.discovery.spring.loadbalancer.redirect.ClientPair;
import io.roster.discovery.spring.loadbalancer.redirect.Redirect;
import io.roster.discovery.spring.loadbalancer.redirect.RedirectRules;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.HttpClientSettings;
import org.springframework.boot.http.client.HttpRedirects;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.StreamingHttpOutputMessage;
import org.springframework.http.client.AbstractClientHttpRequest;
import org.springframework.http.client.ClientHttpRequest;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.JettyClientHttpRequestFactory;
import org.springframework.http.client.ReactorClientHttpRequestFactory;
import org.springframework.http.client.SimpleClientHttpRequestFactory;

/**
 * Decorates the blocking HTTP client that Spring Boot has configured. A load-balanced
 * request is sent only to the instance, and a {@link Redirect} is then followed as a
 * separate request. Its connect timeout defaults to at most
 * {@code Failover.CONNECT_TIMEOUT}. A client that the application has customized follows
 * redirects by itself. All other requests use the original client.
 */
public final class InstanceRequestFactory extends ClientPair<ClientHttpRequestFactory>
		implements ClientHttpRequestFactory {

	/**
	 * Builds only the original client. The client for load-balanced requests is built on
	 * first use.
	 */
	public InstanceRequestFactory(ClientHttpRequestFactoryBuilder<?> builder, @Nullable HttpClientSettings settings,
			boolean customized) {
		super(builder::build, settings, customized);
	}

	@Override
	protected boolean readTimeoutIncludesConnect() {
		return this.originalClient instanceof JdkClientHttpRequestFactory
				|| this.originalClient instanceof JettyClientHttpRequestFactory;
	}

	@Override
	public ClientHttpRequest createRequest(URI uri, HttpMethod method) throws IOException {
		Attempt attempt = CurrentAttempt.forTarget(uri);
		if (attempt == null) {
			return this.originalClient.createRequest(uri, method);
		}
		if (this.customized) {
			return loadBalancedClient().createRequest(uri, method);
		}
		return new InstanceRequest(attempt, uri, method);
	}

	private RedirectRules redirectRules() {
		if (this.originalClient instanceof SimpleClientHttpRequestFactory) {
			return RedirectRules.URL_CONNECTION;
		}
		if (this.originalClient instanceof ReactorClientHttpRequestFactory) {
			return RedirectRules.REACTOR_NETTY;
		}
		return RedirectRules.STANDARD;
	}

	/** Imitates the redirect rules of the original client. */
	private boolean shouldFollow(Redirect redirect, URI from, HttpMethod method) {
		if (this.settings.redirects() == HttpRedirects.DONT_FOLLOW) {
			return false;
		}
		if (this.originalClient instanceof SimpleClientHttpRequestFactory) {
			return method.equals(HttpMethod.GET) && !redirect.leavesTls(from);
		}
		boolean refusesDowngrade = redirect.leavesTls(from)
				&& this.originalClient instanceof JdkClientHttpRequestFactory;
		return !refusesDowngrade;
	}

	/** Without Roster, timing decides whether Jetty fails after a request with a body. */
	private boolean rejectsBodyAfter(int status) {
		return this.originalClient instanceof JettyClientHttpRequestFactory && !Redirect.confirmsRequest(status);
	}

	/**
	 * A request that reports its exchange with the instance to the attempt, and then
	 * follows redirects.
	 */
	private final class InstanceRequest extends AbstractClientHttpRequest implements StreamingHttpOutputMessage {

		private final Attempt attempt;

		private final URI uri;

		private final HttpMethod method;

		private @Nullable Body body;

		InstanceRequest(Attempt attempt, URI uri, HttpMethod method) {
			this.attempt = attempt;
			this.uri = uri;
			this.method = method;
		}

		@Override
		public HttpMethod getMethod() {
			return this.method;
		}

		@Override
		public URI getURI() {
			return this.uri;
		}

		@Override
		public void setBody(Body body) {
			this.body = body;
		}

		@Override
		protected OutputStream getBodyInternal(HttpHeaders headers) {
			if (this.body instanceof BufferedBody existing) {
				return existing.content();
			}
			BufferedBody collected = new BufferedBody(new ByteArrayOutputStream());
			this.body = collected;
			return collected.content();
		}

		@Override
		protected ClientHttpResponse executeInternal(HttpHeaders headers) throws IOException {
			this.attempt.markDirectExchange();
			ClientHttpResponse response = this.attempt.exchange(() -> send(this.method, this.uri, headers, this.body),
					FailoverInterceptor::status);
			if (response.getStatusCode().is3xxRedirection()) {
				return followRedirects(response, HttpHeaders.copyOf(headers));
			}
			return response;
		}

		/**
		 * Uses the same client as the first request, because that client may have
		 * received a cookie.
		 */
		private ClientHttpResponse followRedirects(ClientHttpResponse first, HttpHeaders headers) throws IOException {
			ClientHttpResponse response = first;
			Redirect last = new Redirect(this.method, this.uri, true, true, false);
			Body content = this.body;
			for (int followed = 0; followed < Redirect.MAX_REDIRECTS; followed++) {
				int status = response.getStatusCode().value();
				Redirect next = Redirect.of(last.method(), last.uri(), status,
						response.getHeaders().getFirst(HttpHeaders.LOCATION), redirectRules(), false);
				if (next == null || !shouldFollow(next, last.uri(), last.method())) {
					break;
				}
				if (next.sameBody() && content != null && !content.repeatable()) {
					break;
				}
				if (content != null && rejectsBodyAfter(status)) {
					response.close();
					throw next.notFollowedAfterBody(status);
				}
				response.close();
				next.removeInapplicableHeaders(headers);
				if (!next.sameBody()) {
					content = null;
				}
				response = send(next.method(), next.uri(), headers, content);
				last = next;
			}
			return response;
		}

		private ClientHttpResponse send(HttpMethod method, URI uri, HttpHeaders headers, @Nullable Body body)
				throws IOException {
			ClientHttpRequest request = loadBalancedClient().createRequest(uri, method);
			request.getHeaders().putAll(headers);
			request.getAttributes().putAll(getAttributes());
			if (body != null && request instanceof StreamingHttpOutputMessage streaming) {
				streaming.setBody(body);
			}
			else if (body != null) {
				body.writeTo(request.getBody());
			}
			return request.execute();
		}

	}

	/**
	 * A body that is buffered in memory, and can therefore be sent repeatedly.
	 */
	private record BufferedBody(ByteArrayOutputStream content) implements StreamingHttpOutputMessage.Body {

		@Override
		public void writeTo(OutputStream output) throws IOException {
			this.content.writeTo(output);
		}

		@Override
		public boolean repeatable() {
			return true;
		}

	}

}
