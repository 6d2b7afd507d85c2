package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Map;

import io.roster.discovery.spring.Peer;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.boot.webclient.WebClientCustomizer;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRequest;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.mock.http.client.MockClientHttpResponse;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFunction;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientRequestException;

/**
 * What users put behind the load balancer. Each request gets headers. If its path ends
 * with one of the constants, another server is called too, which refuses the connection.
 */
final class UserFilters {

	static final String KEY = "X-Api-Key";

	/** In an answer: the filter replaces the status by this one. */
	static final String STATUS = "X-Status";

	/** Before the request. */
	static final String TOKEN = Failure.TOKEN_SERVER_REFUSES.name();

	/** After the answer. */
	static final String AUDIT = Failure.AUDIT_SERVER_REFUSES.name();

	/**
	 * Behind one of the others: the filter throws the {@link IOException} itself, and not
	 * the exception of its client.
	 */
	private static final String IO = "_WITH_IO_EXCEPTION";

	private static final Peer SERVER = Peer.refusing();

	private final SingletonSupplier<RestClient> client;

	private final SingletonSupplier<WebClient> reactiveClient;

	UserFilters(ObjectProvider<RestClientBuilderConfigurer> boot, ObjectProvider<WebClientCustomizer> reactiveBoot) {
		this.client = SingletonSupplier.of(() -> boot.getObject().configure(RestClient.builder()).build());
		this.reactiveClient = SingletonSupplier.of(() -> {
			WebClient.Builder builder = WebClient.builder();
			reactiveBoot.orderedStream().forEach((customizer) -> customizer.customize(builder));
			return builder.build();
		});
	}

	/** Credentials keep some libraries from following a redirect. */
	static Map<String, String> headers(URI uri) {
		return uri.getPath().endsWith(Failure.REDIRECT_WITH_CREDENTIALS.name())
				? Map.of(KEY, "secret", "Authorization", "Bearer secret", "Cookie", "session=secret")
				: Map.of(KEY, "secret");
	}

	/** Of a {@code RestClient} and a {@code RestTemplate}. */
	ClientHttpResponse intercept(HttpRequest request, byte[] body, ClientHttpRequestExecution execution)
			throws IOException {
		headers(request.getURI()).forEach(request.getHeaders()::add);
		call(TOKEN, request.getURI());
		ClientHttpResponse response = execution.execute(request, body);
		call(AUDIT, request.getURI());
		HttpStatusCode status = replacedStatus(response.getHeaders());
		if (status == null) {
			return response;
		}
		response.close();
		return new MockClientHttpResponse(new byte[0], status);
	}

	/** Of a {@code WebClient}. */
	Mono<ClientResponse> filter(ClientRequest request, ExchangeFunction next) {
		ClientRequest changed = ClientRequest.from(request)
			.headers((headers) -> headers(request.url()).forEach(headers::add))
			.build();
		return callReactively(TOKEN, request.url()).then(next.exchange(changed))
			.flatMap((response) -> callReactively(AUDIT, request.url()).thenReturn(response))
			.map((response) -> {
				HttpStatusCode status = replacedStatus(response.headers().asHttpHeaders());
				return (status != null) ? response.mutate().statusCode(status).build() : response;
			});
	}

	static @Nullable HttpStatusCode replacedStatus(HttpHeaders answer) {
		String status = answer.getFirst(STATUS);
		return (status != null) ? HttpStatusCode.valueOf(Integer.parseInt(status)) : null;
	}

	void call(String server, URI uri) throws IOException {
		if (!isCalled(server, uri)) {
			return;
		}
		try {
			this.client.obtain().get().uri(address()).retrieve().toBodilessEntity();
		}
		catch (ResourceAccessException ex) {
			if (uri.getPath().endsWith(IO) && ex.getCause() instanceof IOException cause) {
				throw cause;
			}
			throw ex;
		}
	}

	/** For filters that may not throw an {@link IOException}. */
	void callUnchecked(String server, URI uri) {
		try {
			call(server, uri);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	Mono<Void> callReactively(String server, URI uri) {
		if (!isCalled(server, uri)) {
			return Mono.empty();
		}
		Mono<Void> call = this.reactiveClient.obtain().get().uri(address()).retrieve().toBodilessEntity().then();
		return uri.getPath().endsWith(IO) ? call.onErrorMap(WebClientRequestException.class, Throwable::getCause)
				: call;
	}

	private static boolean isCalled(String server, URI uri) {
		return uri.getPath().endsWith(server) || uri.getPath().endsWith(server + IO);
	}

	private static URI address() {
		return URI.create("http://127.0.0.1:" + SERVER.port());
	}

}
