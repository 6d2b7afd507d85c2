package io.roster.discovery.spring.loadbalancer;

import java.net.URI;
import java.util.Locale;
import java.util.Objects;

import io.roster.discovery.spring.HttpMessage;

import org.springframework.context.ApplicationContext;
import org.springframework.http.HttpEntity;
import org.springframework.http.HttpMethod;
import org.springframework.http.ResponseEntity;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/**
 * Every way to call a service by its name.
 */
public enum ClientKind {

	REST_CLIENT {
		@Override
		int send(Callers callers, HttpMethod method, URI uri, Object body) {
			return exchange(callers.restClient("restClientBuilder", uri), method, uri, body);
		}
	},

	REST_TEMPLATE {
		@Override
		int send(Callers callers, HttpMethod method, URI uri, Object body) {
			return exchange(callers.restTemplate("restTemplate", uri), method, uri, body);
		}
	},

	WEB_CLIENT {
		@Override
		int send(Callers callers, HttpMethod method, URI uri, Object body) {
			return exchange(callers.webClient("webClientBuilder", uri), method, uri, body);
		}
	},

	/** Without Spring Boot's settings, as many tutorials show it. */
	REST_CLIENT_OF_TUTORIALS {
		@Override
		int send(Callers callers, HttpMethod method, URI uri, Object body) {
			return exchange(callers.restClient("restClientBuilderOfTutorials", uri), method, uri, body);
		}
	},

	REST_TEMPLATE_OF_TUTORIALS {
		@Override
		int send(Callers callers, HttpMethod method, URI uri, Object body) {
			return exchange(callers.restTemplate("restTemplateOfTutorials", uri), method, uri, body);
		}
	},

	WEB_CLIENT_OF_TUTORIALS {
		@Override
		int send(Callers callers, HttpMethod method, URI uri, Object body) {
			return exchange(callers.webClient("webClientBuilderOfTutorials", uri), method, uri, body);
		}
	},

	INTERFACE_OVER_REST_CLIENT {
		@Override
		int send(Callers callers, HttpMethod method, URI uri, Object body) {
			return Callers.isService(uri)
					? exchange(callers.consumer().getBean(Callers.BlockingBikes.class), method, uri, body)
					: REST_CLIENT.send(callers, method, uri, body);
		}
	},

	INTERFACE_OVER_WEB_CLIENT {
		@Override
		int send(Callers callers, HttpMethod method, URI uri, Object body) {
			return Callers.isService(uri)
					? exchange(callers.consumer().getBean(Callers.ReactiveBikes.class), method, uri, body)
					: WEB_CLIENT.send(callers, method, uri, body);
		}
	},

	FEIGN {
		@Override
		int send(Callers callers, HttpMethod method, URI uri, Object body) {
			Class<? extends Callers.Bikes> client = Callers.isService(uri) ? Callers.FeignBikes.class
					: Callers.UnbalancedFeignBikes.class;
			return exchange(callers.consumer().getBean(client), method, uri, body);
		}
	},

	FEIGN_WITH_ITS_RETRIES {
		@Override
		int send(Callers callers, HttpMethod method, URI uri, Object body) {
			return exchange(callers.consumer().getBean(Callers.RetryingFeignBikes.class), method, uri, body);
		}
	},

	WEBMVC_GATEWAY {
		@Override
		String gateway(Callers callers) {
			return address(callers.webMvcGateway());
		}
	},

	WEBMVC_GATEWAY_WITH_ITS_RETRIES {
		@Override
		String gateway(Callers callers) {
			return address(callers.webMvcGateway()) + "/retrying";
		}
	},

	WEBMVC_GATEWAY_WITH_ROUTES_IN_JAVA {
		@Override
		String gateway(Callers callers) {
			return address(callers.webMvcGateway()) + "/java";
		}
	},

	WEBFLUX_GATEWAY {
		@Override
		String gateway(Callers callers) {
			return address(callers.webFluxGateway());
		}
	},

	WEBFLUX_GATEWAY_WITH_ITS_RETRIES {
		@Override
		String gateway(Callers callers) {
			return address(callers.webFluxGateway()) + "/retrying";
		}
	};

	/**
	 * Sends a request.
	 * @param uri one of {@link #uri}; with an address in the place of the service, the
	 * client sends the request without Roster
	 * @param body empty for none
	 * @return the port of the instance that answered, or the status of an answer without
	 * a body
	 * @throws RuntimeException if no answer comes, or one that says so
	 */
	int send(Callers callers, HttpMethod method, URI uri, Object body) {
		URI address = Callers.isService(uri) ? URI.create(gateway(callers) + uri.getPath()) : uri;
		HttpMessage answer = Browser.exchange(method, address, body.toString());
		return answer.body().isEmpty() ? answer.status() : Integer.parseInt(answer.body());
	}

	/** Sends a request without a body. */
	public int call(Callers callers, HttpMethod method, String service) {
		return send(callers, method, uri(service), "");
	}

	/** Where a browser finds the routes of a gateway. */
	String gateway(Callers callers) {
		throw new UnsupportedOperationException(this + " is no gateway");
	}

	boolean isGateway() {
		return name().contains("GATEWAY");
	}

	boolean isOfTutorials() {
		return name().endsWith("TUTORIALS");
	}

	/**
	 * The gateway on WebFlux has one library. Where nobody chooses, Spring takes the
	 * first that it finds on the class path. Variants of a client have the same
	 * libraries.
	 */
	boolean canHave(HttpLibrary library) {
		return switch (this) {
			case REST_CLIENT, REST_TEMPLATE, INTERFACE_OVER_REST_CLIENT, WEBMVC_GATEWAY -> true;
			case WEB_CLIENT, INTERFACE_OVER_WEB_CLIENT -> library.isReactive();
			case FEIGN -> library.isForFeign();
			case REST_CLIENT_OF_TUTORIALS -> library == HttpLibrary.APACHE;
			case REST_TEMPLATE_OF_TUTORIALS -> library == HttpLibrary.SIMPLE;
			case WEB_CLIENT_OF_TUTORIALS, WEBFLUX_GATEWAY -> library == HttpLibrary.REACTOR_NETTY;
			default -> false;
		};
	}

	@Override
	public String toString() {
		return name().replace('_', ' ').toLowerCase(Locale.ROOT);
	}

	/** What the attempts stand below in a trace; Feign has nothing there of its own. */
	String observation() {
		return name().startsWith("FEIGN") ? Attempt.OBSERVATION
				: name().contains("GATEWAY") ? "http.server.requests" : "http.client.requests";
	}

	public static URI uri(String service) {
		return uri(service, "bikes");
	}

	/** The routes of the gateways begin with the service. */
	public static URI uri(String service, String path) {
		return URI.create("http://" + service + '/' + service + '/' + path);
	}

	static int exchange(RestClient client, HttpMethod method, URI uri, Object body) {
		RestClient.RequestBodySpec request = client.method(method).uri(uri);
		return result((body.equals("") ? request : request.body(body)).retrieve().toEntity(Integer.class));
	}

	static int exchange(RestTemplate client, HttpMethod method, URI uri, Object body) {
		return result(client.exchange(uri, method, body.equals("") ? null : new HttpEntity<>(body), Integer.class));
	}

	static int exchange(WebClient client, HttpMethod method, URI uri, Object body) {
		WebClient.RequestBodySpec request = client.method(method).uri(uri);
		return result(Objects.requireNonNull(
				(body.equals("") ? request : request.bodyValue(body)).retrieve().toEntity(Integer.class).block()));
	}

	static int exchange(Callers.Bikes bikes, HttpMethod method, URI uri, Object body) {
		if (method.equals(HttpMethod.GET)) {
			return result(bikes.get(uri));
		}
		if (method.equals(HttpMethod.PUT)) {
			return result(bikes.put(uri, body.toString()));
		}
		return result(body.equals("") ? bikes.post(uri) : bikes.post(uri, body.toString()));
	}

	private static int result(ResponseEntity<Integer> answer) {
		return (answer.getBody() != null) ? answer.getBody() : answer.getStatusCode().value();
	}

	private static String address(ApplicationContext gateway) {
		return "http://127.0.0.1:" + gateway.getEnvironment().getProperty("local.server.port");
	}

}
