package com.example.shop;

import java.security.Security;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;

import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import jakarta.persistence.EntityManager;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.http.client.reactive.ClientHttpConnectorBuilder;
import org.springframework.boot.restclient.RestTemplateBuilder;
import org.springframework.cloud.client.circuitbreaker.CircuitBreakerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/** Exercises the features of the application, and records each result or failure. */
final class Behaviour {

	private final ConfigurableApplicationContext context;

	private final Report report;

	Behaviour(ConfigurableApplicationContext context, Report report) {
		this.context = context;
		this.report = report;
	}

	void recordAndClose() {
		persistence();
		server();
		clients();
		circuitBreakers();
		tracing();
		settings();
		jobsAndShutdown();
	}

	private void persistence() {
		TransactionTemplate transactions = bean(TransactionTemplate.class);
		EntityManager entities = bean(EntityManager.class);
		observe("JSON column", () -> {
			Parcel parcel = new Parcel();
			parcel.delivery = new Parcel.Delivery("Main Street", LocalDate.of(2030, 1, 2));
			transactions.executeWithoutResult((status) -> entities.persist(parcel));
			return entities.createNativeQuery("select cast(delivery as varchar) from parcel").getSingleResult();
		});
		observe("transaction listeners",
				() -> describe(bean(ConfigurableTransactionManager.class).getTransactionExecutionListeners()));
		observe("transaction synchronizations", () -> transactions
			.execute((status) -> describe(TransactionSynchronizationManager.getSynchronizations())));
	}

	private void server() {
		RestClient client = RestClient.create("http://127.0.0.1:" + property("local.server.port"));
		for (String path : List.of("/delivery", "/actuator/health", "/actuator/health/readiness")) {
			observe("GET " + path,
					() -> client.get().uri(path).header("baggage", "tenant=a").retrieve().body(String.class));
		}
	}

	// Applications still use RestTemplate.
	@SuppressWarnings("removal")
	private void clients() {
		RestTemplate template = bean(RestTemplateBuilder.class).errorHandler((response) -> false).build();
		WebClient webClient = bean(WebClient.Builder.class).build();
		observe("request factory", () -> ClassUtils.getUserClass(template.getRequestFactory()));
		observe("connector", () -> Report.describe(bean(ClientHttpConnectorBuilder.class).build()));
		for (String path : List.of("/echo", "/redirect", "/busy-once")) {
			String url = property("partner.url") + path + "?" + ProcessHandle.current().pid();
			observe("RestClient " + path, () -> bean(RestClient.class).post()
				.uri(url + "-client")
				.body("order")
				.exchange((request, response) -> response.getStatusCode() + " " + response.bodyTo(String.class)));
			observe("RestTemplate " + path, () -> template.getForObject(url + "-template", String.class));
			observe("WebClient " + path,
					() -> webClient.get()
						.uri(url + "-reactive")
						.exchangeToMono((response) -> response.bodyToMono(String.class))
						.block());
		}
	}

	private void circuitBreakers() {
		CircuitBreakerFactory<?, ?> factory = bean(CircuitBreakerFactory.class);
		observe("open circuit breaker", () -> {
			bean(CircuitBreakerRegistry.class).circuitBreaker("partner").transitionToOpenState();
			return factory.create("partner").run(() -> "called", Throwable::toString);
		});
		observe("Resilience4j's circuit breaker",
				() -> Report.describe(bean(CircuitBreakerRegistry.class).circuitBreaker("partner")));
	}

	private void tracing() {
		observe("trace reaches the partner",
				() -> Observation.createNotStarted("order", bean(ObservationRegistry.class)).observe(() -> {
					String traceId = Objects.requireNonNull(bean(Tracer.class).currentSpan()).context().traceId();
					String received = bean(RestClient.class).get()
						.uri(property("partner.url") + "/trace")
						.retrieve()
						.body(String.class);
					return String.valueOf(received).contains(traceId);
				}));
	}

	private void settings() {
		observe("verify-keys",
				() -> bean(SslProperties.class).getBundle()
					.getPem()
					.values()
					.stream()
					.map((bundle) -> bundle.getKeystore().isVerifyKeys())
					.toList());
		observe("security providers", () -> List.of(Security.getProviders()));
		observe("Reactor's context", () -> Mono.deferContextual((view) -> Mono.just(view.size())).block());
	}

	private void jobsAndShutdown() {
		Jobs jobs = bean(Jobs.class);
		observe("callers of a scheduled task", () -> jobs.scheduledCallers().get());
		observe("@Async", () -> jobs.threadName().get());
		this.context.close();
		observe("@Async in a destroy method", jobs::isFlushed);
	}

	private void observe(String name, Callable<?> action) {
		try {
			this.report.add("behaviour", name, action.call());
		}
		catch (Exception ex) {
			this.report.add("failure", name, NestedExceptionUtils.getMostSpecificCause(ex));
		}
	}

	private <T> T bean(Class<T> type) {
		return this.context.getBean(type);
	}

	private String property(String name) {
		return this.context.getEnvironment().getRequiredProperty(name);
	}

	private static List<String> describe(Collection<?> objects) {
		return objects.stream().map(Report::describe).toList();
	}

}
