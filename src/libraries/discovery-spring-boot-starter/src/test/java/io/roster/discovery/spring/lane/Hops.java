package io.roster.discovery.spring.lane;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.cloud.circuitbreaker.resilience4j.Resilience4JCircuitBreakerFactory;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.task.support.ContextPropagatingTaskDecorator;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.registry.HttpServiceProxyRegistry;
import org.springframework.web.service.registry.ImportHttpServices;

/**
 * Applications that call each other along a path. {@code /orders/feign/bikes} lets orders
 * call bikes with Feign. The answer names the instances on the way.
 */
final class Hops {

	private Hops() {
	}

	/** The next call of a path such as {@code /feign/bikes/web/prices}. */
	private record Next(String client, URI uri) {

		static Next of(String rest) {
			String[] parts = rest.split("/", 4);
			return new Next(parts[1], URI.create("http://" + parts[2] + rest.substring(parts[1].length() + 1)));
		}

	}

	interface Calls {

		@GetExchange
		@GetMapping
		String get(URI uri);

	}

	@FeignClient("nobody")
	interface FeignCalls extends Calls {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Gateway {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class OnNetty {

		@Bean
		NettyReactiveWebServerFactory webServerFactory() {
			return new NettyReactiveWebServerFactory();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Clients {

		@Bean
		@LoadBalanced
		RestClient.Builder restClients() {
			return RestClient.builder();
		}

		@Bean
		@LoadBalanced
		RestTemplate restTemplate() {
			return new RestTemplate();
		}

		@Bean
		@LoadBalanced
		WebClient.Builder webClients() {
			return WebClient.builder();
		}

	}

	static class Later {

		@Async("own")
		CompletableFuture<String> call(Supplier<String> call) {
			return CompletableFuture.completedFuture(call.get());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableAsync
	@EnableFeignClients(clients = FeignCalls.class)
	@ImportHttpServices(group = "calls", types = Calls.class)
	@Import({ Clients.class, Later.class, Blocking.class })
	static class OnServlets {

		/** Its few threads serve all lanes in turn. */
		@Bean
		ThreadPoolTaskExecutor own() {
			ThreadPoolTaskExecutor executor = new ThreadPoolTaskExecutor();
			executor.setCorePoolSize(2);
			return executor;
		}

		@Bean
		ThreadPoolTaskExecutor propagating() {
			ThreadPoolTaskExecutor executor = own();
			executor.setTaskDecorator(new ContextPropagatingTaskDecorator());
			return executor;
		}

	}

	@RestController
	static class Blocking {

		static final List<String> CLIENTS = List.of("rest", "template", "feign", "interface", "web", "async",
				"propagated", "mono", "callable", "breaker");

		private final ApplicationContext beans;

		private final String me;

		private final RestClient rest;

		private final WebClient web;

		Blocking(ApplicationContext beans, RestClient.Builder rest, WebClient.Builder web) {
			this.beans = beans;
			this.me = beans.getEnvironment().getRequiredProperty("me");
			this.rest = rest.build();
			this.web = web.build();
		}

		@GetMapping("/{service}/baggage")
		String baggage(@RequestHeader(defaultValue = "none") String baggage) {
			return baggage;
		}

		@GetMapping("/{service}/{*path}")
		Object hop(@PathVariable String path) throws Exception {
			if (path.isEmpty()) {
				return this.me;
			}
			Next next = Next.of(path);
			Supplier<String> call = () -> after(this.rest.get().uri(next.uri()).retrieve().body(String.class));
			Mono<String> late = Reactive.late(this.web, next.uri()).map(this::after);
			return switch (next.client()) {
				case "rest" -> call.get();
				case "template" -> after(this.beans.getBean(RestTemplate.class).getForObject(next.uri(), String.class));
				case "feign" -> after(this.beans.getBean(FeignCalls.class).get(next.uri()));
				case "interface" -> after(this.beans.getBean(HttpServiceProxyRegistry.class)
					.getClient("calls", Calls.class)
					.get(next.uri()));
				case "web" -> Objects.requireNonNull(late.block());
				case "async" -> this.beans.getBean(Later.class).call(call);
				case "propagated" ->
					this.beans.getBean("propagating", ThreadPoolTaskExecutor.class).submit(call::get).get();
				case "mono" -> late;
				case "callable" -> (Callable<String>) call::get;
				case "breaker" -> this.beans.getBean(Resilience4JCircuitBreakerFactory.class).create("next").run(call);
				default -> throw new IllegalArgumentException(next.client());
			};
		}

		private String after(@Nullable String others) {
			return this.me + " > " + others;
		}

	}

	@RestController
	@Import({ OnNetty.class, Clients.class })
	static class Reactive {

		private final String me;

		private final WebClient web;

		Reactive(Environment environment, WebClient.Builder web) {
			this.me = environment.getRequiredProperty("me");
			this.web = web.build();
		}

		/** A call that begins on a thread of nobody's request. */
		static Mono<String> late(WebClient web, URI uri) {
			return Mono.just(uri)
				.publishOn(Schedulers.parallel())
				.flatMap((late) -> web.get().uri(late).retrieve().bodyToMono(String.class));
		}

		@GetMapping("/{service}/{*path}")
		Mono<String> hop(@PathVariable String path) {
			return path.isEmpty() ? Mono.just(this.me)
					: late(this.web, Next.of(path).uri()).map((others) -> this.me + " > " + others);
		}

	}

}
