package io.roster.demo.consumer;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.function.Function;

import io.roster.discovery.directory.Directory;
import io.roster.http.problem.ProblemException;
import io.swagger.v3.oas.annotations.Operation;

import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.HttpClientSettings;
import org.springframework.boot.http.client.HttpRedirects;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/**
 * REST controller that starts and ends the simulated fault of one bikesvc instance.
 * <p>
 * The browser may have no route to the instance, so this controller forwards the call,
 * bypassing the load balancer. It is not a general proxy: it calls a single path on
 * registered instances, follows no redirects, and forwards only one boolean.
 */
@RestController
@RequestMapping("/servers/{id}/sickness")
class SicknessController {

	private final Directory directory;

	private final RestClient client;

	SicknessController(Directory directory, HttpClientSettings settings) {
		this.directory = directory;
		this.client = RestClient.builder()
			.requestFactory(
					ClientHttpRequestFactoryBuilder.jdk().build(settings.withRedirects(HttpRedirects.DONT_FOLLOW)))
			.build();
	}

	@GetMapping
	@Operation(summary = "Asks an instance of bikesvc whether it is sick")
	SicknessView sickness(@PathVariable String id) {
		return call(id, (uri) -> this.client.get().uri(uri));
	}

	/**
	 * Forwards the requested state to the instance, and returns its response. Responds
	 * with 400 if {@code sick} is missing.
	 */
	@PutMapping
	@Operation(summary = "Makes an instance of bikesvc well, or sick for two minutes: it stays UP, and answers 500")
	SicknessView change(@PathVariable String id, @RequestBody SicknessView wanted) {
		SicknessView checked = new SicknessView(wanted.checkedSick());
		return call(id, (uri) -> this.client.put().uri(uri).contentType(MediaType.APPLICATION_JSON).body(checked));
	}

	private SicknessView call(String id, Function<URI, RestClient.RequestHeadersSpec<?>> request) {
		try {
			return request.apply(uriOf(id)).retrieve().requiredBody(SicknessView.class);
		}
		catch (RestClientException | IllegalStateException | URISyntaxException _) {
			// Omit the message of the cause, which may contain the response of an
			// arbitrary server.
			throw new ProblemException(HttpStatus.BAD_GATEWAY, "instance-failed", "The instance did not answer",
					id + " did not answer the call to /sickness. Check that the instance runs, and try again.");
		}
	}

	private URI uriOf(String id) throws URISyntaxException {
		for (InstanceView instance : ServersView.of(this.directory).allInstances()) {
			if (instance.id().equals(id) && instance.port() != null) {
				String scheme = instance.secure() ? "https" : "http";
				return new URI(scheme, null, instance.address(), instance.port(), "/sickness", null, null);
			}
		}
		throw new ProblemException(HttpStatus.NOT_FOUND, "unknown-instance", "There is no such instance",
				"bikesvc has no instance " + id + " with an address. GET /servers shows the instances.");
	}

}
