package io.roster.discovery.spring.loadbalancer;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import feign.RequestInterceptor;
import feign.ResponseInterceptor;
import feign.Retryer;
import io.micrometer.common.KeyValue;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.spring.Peer;
import io.roster.discovery.spring.RosterDiscoveryProperties;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.zookeeper.CreateMode;
import org.awaitility.Awaitility;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.boot.restclient.RestTemplateBuilder;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.boot.webclient.WebClientCustomizer;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.server.mvc.filter.BeforeFilterFunctions;
import org.springframework.cloud.gateway.server.mvc.filter.HttpHeadersFilter.RequestHttpHeadersFilter;
import org.springframework.cloud.gateway.server.mvc.filter.HttpHeadersFilter.ResponseHttpHeadersFilter;
import org.springframework.cloud.gateway.server.mvc.filter.LoadBalancerFilterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.GatewayRouterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.GatewayServerResponse;
import org.springframework.cloud.gateway.server.mvc.handler.HandlerFunctions;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.client.support.RestClientHttpServiceGroupConfigurer;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.support.WebClientHttpServiceGroupConfigurer;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.PostExchange;
import org.springframework.web.service.annotation.PutExchange;
import org.springframework.web.service.registry.HttpServiceGroup.ClientType;
import org.springframework.web.service.registry.ImportHttpServices;
import org.springframework.web.servlet.function.RequestPredicates;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerResponse;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

/**
 * Applications as users write them that call others: one with every kind of client, and
 * Spring Cloud Gateway on WebMVC and on WebFlux. Spring Retry is there, and changes
 * nothing.
 */
public final class Callers implements AutoCloseable {

	/** The gateways have a route for each of the services {@code peers-0} and so on. */
	static final int ROUTES = 160;

	/** The gateway on WebFlux has a route {@code lb:ws://} for this service. */
	static final String SOCKETS = "sockets";

	static {
		// a busy machine starts an application in seconds
		Awaitility.setDefaultTimeout(Duration.ofSeconds(30));
		// An exception in the thread of another test must not fail a wait.
		Awaitility.doNotCatchUncaughtExceptionsByDefault();
	}

	private static final String TUTORIALS = "OfTutorials";

	private final String root;

	private final ConfigurableApplicationContext consumer;

	private final List<ConfigurableApplicationContext> all = new ArrayList<>();

	private final Map<String, Object> clients = new ConcurrentHashMap<>();

	private final List<Observation.Context> observed = new CopyOnWriteArrayList<>();

	private final Set<Observation.Context> running = ConcurrentHashMap.newKeySet();

	private Callers(LocalEnsemble ensemble, List<String> properties) {
		this.consumer = add(ensemble, Consumer.class, WebApplicationType.NONE, properties,
				List.of("spring.http.serviceclient.blocking.base-url=lb://nobody",
						"spring.http.serviceclient.reactive.base-url=lb://nobody",
						// Spring Boot's default, which a gateway on the class path
						// changes
						"spring.http.clients.redirects=follow-when-possible"));
		this.root = this.consumer.getBean(RosterDiscoveryProperties.class).root();
	}

	static Callers withoutGateways(LocalEnsemble ensemble) {
		return withoutGateways(ensemble, List.of("spring.http.clients.read-timeout=5s"));
	}

	static Callers withoutGateways(LocalEnsemble ensemble, List<String> properties) {
		return new Callers(ensemble, properties);
	}

	static Callers withGateways(LocalEnsemble ensemble) {
		// tests replace all instances of a service at once
		String noSuspects = "roster.discovery.suspect-grace=0";
		Callers callers = withoutGateways(ensemble, List.of("spring.http.clients.read-timeout=5s", noSuspects));
		callers.add(ensemble, WebMvcGateway.class, WebApplicationType.SERVLET, List.of(noSuspects),
				routes("webmvc", ROUTES));
		callers.add(ensemble, WebFluxGateway.class, WebApplicationType.REACTIVE, List.of(noSuspects),
				routes("webflux", ROUTES));
		return callers;
	}

	/**
	 * The same with one HTTP library below all clients. There is a gateway on WebFlux
	 * only with Reactor Netty, because it has no other.
	 */
	public static Callers with(HttpLibrary library, LocalEnsemble ensemble, int routes, List<String> properties) {
		List<String> all = new ArrayList<>(library.properties());
		all.add("roster.discovery.root=/" + library.name());
		all.addAll(properties);
		Callers callers = withoutGateways(ensemble, all);
		callers.add(ensemble, WebMvcGateway.class, WebApplicationType.SERVLET, all, routes("webmvc", routes));
		if (library == HttpLibrary.REACTOR_NETTY) {
			callers.add(ensemble, WebFluxGateway.class, WebApplicationType.REACTIVE, all, routes("webflux", routes));
		}
		return callers;
	}

	private ConfigurableApplicationContext add(LocalEnsemble ensemble, Class<?> application, WebApplicationType type,
			List<String> properties, List<String> moreProperties) {
		List<String> all = new ArrayList<>(List.of("server.port=0", "spring.main.banner-mode=off",
				"spring.main.register-shutdown-hook=false", "spring.cloud.zookeeper.discovery.register=false",
				"spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
				"spring.cloud.loadbalancer.zone=north"));
		all.addAll(properties);
		all.addAll(moreProperties);
		ConfigurableApplicationContext caller = new SpringApplicationBuilder(application).web(type)
			.run(all.stream().map((property) -> "--" + property).toArray(String[]::new));
		this.all.add(caller);
		caller.getBean(ObservationRegistry.class).observationConfig().observationHandler(new AttemptRecorder());
		return caller;
	}

	/** For each service one route, and one with the gateway's own retries. */
	private static List<String> routes(String gateway, int services) {
		String prefix = "spring.cloud.gateway.server." + gateway;
		// Whenever an instance comes or goes, the gateway would make all routes anew.
		List<String> properties = new ArrayList<>(List.of("spring.autoconfigure.exclude=", prefix + ".enabled=true",
				prefix + ".route-refresh-listener.enabled=false"));
		for (int i = 0; i < services; i++) {
			String plain = prefix + ".routes[" + 2 * i + "]";
			properties.add(plain + ".id=plain-" + i);
			properties.add(plain + ".uri=lb://peers-" + i);
			properties.add(plain + ".predicates[0]=Path=/peers-" + i + "/**");
			String retrying = prefix + ".routes[" + (2 * i + 1) + "]";
			properties.add(retrying + ".id=retrying-" + i);
			properties.add(retrying + ".uri=lb://peers-" + i);
			properties.add(retrying + ".predicates[0]=Path=/retrying/peers-" + i + "/**");
			properties.add(retrying + ".filters[0]=StripPrefix=1");
			properties.add(retrying + ".filters[1]=Retry=2");
		}
		if (gateway.equals("webflux")) {
			String sockets = prefix + ".routes[" + 2 * services + "]";
			properties.addAll(List.of(sockets + ".id=sockets", sockets + ".uri=lb:ws://" + SOCKETS,
					sockets + ".predicates[0]=Path=/" + SOCKETS + "/**"));
		}
		return properties;
	}

	ConfigurableApplicationContext consumer() {
		return this.consumer;
	}

	ConfigurableApplicationContext webMvcGateway() {
		return this.all.get(1);
	}

	ConfigurableApplicationContext webFluxGateway() {
		return this.all.get(2);
	}

	/** Whether the load balancer finds the address of a request. */
	static boolean isService(URI uri) {
		return !uri.getHost().equals("127.0.0.1");
	}

	/** A client as a user builds it, or the same without the load balancer. */
	RestClient restClient(String bean, URI uri) {
		return client(RestClient.class, bean, uri, () -> {
			RestClient.Builder builder = isService(uri) ? this.consumer.getBean(bean, RestClient.Builder.class).clone()
					: bean.endsWith(TUTORIALS) ? RestClient.builder()
							: this.consumer.getBean(RestClientBuilderConfigurer.class).configure(RestClient.builder());
			return builder.requestInterceptor(this.consumer.getBean(UserFilters.class)::intercept).build();
		});
	}

	RestTemplate restTemplate(String bean, URI uri) {
		return client(RestTemplate.class, bean, uri, () -> {
			RestTemplate client = isService(uri) ? this.consumer.getBean(bean, RestTemplate.class)
					: bean.endsWith(TUTORIALS) ? new RestTemplate()
							: this.consumer.getBean(RestTemplateBuilder.class).build();
			List<ClientHttpRequestInterceptor> interceptors = new ArrayList<>(client.getInterceptors());
			interceptors.add(this.consumer.getBean(UserFilters.class)::intercept);
			client.setInterceptors(interceptors);
			return client;
		});
	}

	WebClient webClient(String bean, URI uri) {
		return client(WebClient.class, bean, uri, () -> {
			WebClient.Builder builder = isService(uri) ? this.consumer.getBean(bean, WebClient.Builder.class).clone()
					: WebClient.builder();
			if (!isService(uri) && !bean.endsWith(TUTORIALS)) {
				this.consumer.getBeanProvider(WebClientCustomizer.class)
					.orderedStream()
					.forEach((customizer) -> customizer.customize(builder));
			}
			return builder.filter(this.consumer.getBean(UserFilters.class)::filter).build();
		});
	}

	private <T> T client(Class<T> type, String bean, URI uri, Supplier<T> built) {
		return type.cast(this.clients.computeIfAbsent(isService(uri) + bean, (key) -> built.get()));
	}

	/**
	 * Registers an instance as a program in Go would, and waits until all callers see it.
	 * @return its node
	 */
	public String register(String service, int port) throws Exception {
		int before = discovered(this.consumer, service).size();
		String node = this.consumer.getBean(CuratorFramework.class)
			.create()
			.creatingParentsIfNeeded()
			.withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
			.forPath("/servers/" + service, ("127.0.0.1:" + port).getBytes(UTF_8));
		awaitInstances(service, before + 1);
		return node;
	}

	/**
	 * Gives a service two instances in the place of all others.
	 * @param spare gets requests only while the first one is ejected
	 * @return the node of the first one
	 */
	public String replaceInstances(String service, Peer first, Peer spare) throws Exception {
		return replaceInstances(service, first, "0", List.of(spare));
	}

	/**
	 * Gives a service new instances in the place of all others.
	 * @param weight that of the others; the first one has 1
	 * @return the node of the first one
	 */
	public String replaceInstances(String service, Peer first, String weight, List<Peer> others) throws Exception {
		CuratorFramework registry = this.consumer.getBean(CuratorFramework.class);
		registry.createContainers(this.root);
		List<CuratorOp> changes = new ArrayList<>();
		for (ServiceInstance instance : discovered(this.consumer, service)) {
			changes.add(registry.transactionOp().delete().forPath(this.root + '/' + instance.getInstanceId()));
		}
		int before = changes.size();
		changes.add(creation(registry, service, first, "1"));
		for (Peer other : others) {
			changes.add(creation(registry, service, other, weight));
		}
		List<String> nodes = registry.transaction()
			.forOperations(changes)
			.stream()
			.skip(before)
			.map((result) -> result.getResultPath().substring(this.root.length() + 1))
			.toList();
		await().pollInterval(Duration.ofMillis(2))
			.until(() -> this.all.stream()
				.allMatch((caller) -> discovered(caller, service).stream()
					.map(ServiceInstance::getInstanceId)
					.toList()
					.equals(nodes)));
		return nodes.get(0);
	}

	private CuratorOp creation(CuratorFramework registry, String service, Peer peer, String weight) throws Exception {
		InstanceData data = InstanceData.at("127.0.0.1", peer.port()).withMetadata(Map.of("weight", weight));
		return registry.transactionOp()
			.create()
			.withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
			.forPath(this.root + '/' + service, InstanceFormat.write(service, weight, Instant.now(), data));
	}

	void deregister(String service, int port) throws Exception {
		for (ServiceInstance instance : discovered(this.consumer, service)) {
			if (instance.getPort() == port) {
				this.consumer.getBean(CuratorFramework.class).delete().forPath("/servers/" + instance.getInstanceId());
			}
		}
	}

	void awaitInstances(String service, int count) {
		await().pollInterval(Duration.ofMillis(10))
			.until(() -> this.all.stream().allMatch((caller) -> discovered(caller, service).size() == count));
	}

	static List<ServiceInstance> discovered(ApplicationContext caller, String service) {
		return caller.getBean(DiscoveryClient.class).getInstances(service);
	}

	/** The requests of all callers to all instances. */
	int inFlight(String service) {
		return this.all.stream()
			.mapToInt((caller) -> discovered(caller, service).stream()
				.mapToInt(caller.getBean(ServiceBalancers.class).of(service)::inFlight)
				.sum())
			.sum();
	}

	/**
	 * An attempt leaves the requests in flight before its ejection and its trace are
	 * recorded.
	 */
	boolean hasRecordedAll(String service) {
		return inFlight(service) == 0 && this.running.stream()
			.noneMatch((attempt) -> ("attempt " + service).equals(attempt.getContextualName()));
	}

	/** The nodes that at least one caller passes over. */
	Set<String> passedOver(String service) {
		return this.all.stream()
			.flatMap((caller) -> caller.getBean(ServiceBalancers.class)
				.ejections(caller.getBean(Directory.class).instances(service))
				.keySet()
				.stream())
			.collect(Collectors.toSet());
	}

	/** The instances that at least one caller has ejected. */
	Set<String> ejected(String service) {
		return this.all.stream()
			.flatMap((caller) -> caller.getBean(Ejections.class).of(service).stream())
			.collect(Collectors.toSet());
	}

	/** The attempts to call a service that a trace shows. */
	List<Observation.Context> observedAttempts(String service) {
		return this.observed.stream()
			.filter((attempt) -> attempt.getLowCardinalityKeyValues()
				.stream()
				.anyMatch(KeyValue.of("service", service)::equals))
			.toList();
	}

	@Override
	public void close() {
		this.all.forEach(ConfigurableApplicationContext::close);
	}

	private final class AttemptRecorder implements ObservationHandler<Observation.Context> {

		/** Asked before the observation has its name. */
		@Override
		public boolean supportsContext(Observation.Context context) {
			return true;
		}

		@Override
		public void onStart(Observation.Context context) {
			if (Attempt.OBSERVATION.equals(context.getName())) {
				Callers.this.running.add(context);
			}
		}

		@Override
		public void onStop(Observation.Context context) {
			if (Attempt.OBSERVATION.equals(context.getName())) {
				Callers.this.observed.add(context);
				Callers.this.running.remove(context);
			}
		}

	}

	/** For HTTP interface clients, and for OpenFeign. */
	interface Bikes {

		@GetExchange
		@GetMapping
		ResponseEntity<Integer> get(URI uri);

		@PutExchange
		@PutMapping
		ResponseEntity<Integer> put(URI uri, @RequestBody String bike);

		@PostExchange
		@PostMapping
		ResponseEntity<Integer> post(URI uri, @RequestBody String bike);

		@PostExchange
		@PostMapping
		ResponseEntity<Integer> post(URI uri);

	}

	interface BlockingBikes extends Bikes {

	}

	interface ReactiveBikes extends Bikes {

	}

	@FeignClient("nobody")
	interface FeignBikes extends Bikes {

	}

	@FeignClient(name = "nobody", contextId = "retrying", configuration = FeignRetries.class)
	interface RetryingFeignBikes extends Bikes {

	}

	@FeignClient(name = "unbalanced", url = "http://127.0.0.1")
	interface UnbalancedFeignBikes extends Bikes {

	}

	static class FeignRetries {

		@Bean
		Retryer retryer() {
			return new Retryer.Default(1, 1, 2);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableFeignClients(clients = { FeignBikes.class, RetryingFeignBikes.class, UnbalancedFeignBikes.class })
	@ImportHttpServices(group = "blocking", types = BlockingBikes.class)
	@ImportHttpServices(group = "reactive", types = ReactiveBikes.class, clientType = ClientType.WEB_CLIENT)
	@Import({ Ejections.class, UserFilters.class, Http2Clients.class, OwnHttpClientTests.WithoutRedirects.class })
	static class Consumer {

		@Bean
		@LoadBalanced
		RestClient.Builder restClientBuilder(RestClientBuilderConfigurer boot) {
			return boot.configure(RestClient.builder());
		}

		@Bean
		@LoadBalanced
		RestTemplate restTemplate(RestTemplateBuilder boot) {
			return boot.build();
		}

		@Bean
		@LoadBalanced
		WebClient.Builder webClientBuilder(ObjectProvider<WebClientCustomizer> boot) {
			WebClient.Builder builder = WebClient.builder();
			boot.orderedStream().forEach((customizer) -> customizer.customize(builder));
			return builder;
		}

		@Bean(defaultCandidate = false)
		@LoadBalanced
		RestClient.Builder restClientBuilderOfTutorials() {
			return RestClient.builder();
		}

		@Bean(defaultCandidate = false)
		@LoadBalanced
		RestTemplate restTemplateOfTutorials() {
			return new RestTemplate();
		}

		@Bean(defaultCandidate = false)
		@LoadBalanced
		WebClient.Builder webClientBuilderOfTutorials() {
			return WebClient.builder();
		}

		@Bean
		RestClientHttpServiceGroupConfigurer blockingFilters(UserFilters filters) {
			return (groups) -> groups.forEachClient((group, builder) -> builder.requestInterceptor(filters::intercept));
		}

		@Bean
		WebClientHttpServiceGroupConfigurer reactiveFilters(UserFilters filters) {
			return (groups) -> groups.forEachClient((group, builder) -> builder.filter(filters::filter));
		}

		@Bean
		RequestInterceptor feignRequests(UserFilters filters) {
			return (request) -> {
				URI uri = URI.create(request.feignTarget().url() + request.path());
				UserFilters.headers(uri).forEach(request::header);
				filters.callUnchecked(UserFilters.TOKEN, uri);
			};
		}

		@Bean
		ResponseInterceptor feignAnswers(UserFilters filters) {
			return (context, chain) -> {
				filters.call(UserFilters.AUDIT, URI.create(context.response().request().url()));
				return chain.next(context);
			};
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ Ejections.class, UserFilters.class, Http2Clients.class })
	static class WebMvcGateway {

		@Bean
		RouterFunction<ServerResponse> routesInJava() {
			return GatewayRouterFunctions.route("java")
				.route(RequestPredicates.path("/java/{service}/**"), HandlerFunctions.http())
				.filter((request, next) -> LoadBalancerFilterFunctions.lb(request.pathVariable("service"))
					.filter(request, next))
				.before(BeforeFilterFunctions.stripPrefix(1))
				.build();
		}

		/** As with a circuit breaker, whose fallback is another route. */
		@Bean
		RouterFunction<ServerResponse> routeWithFallback() {
			return GatewayRouterFunctions.route("guarded")
				.route(RequestPredicates.path("/guarded/{service}"), HandlerFunctions.http())
				.filter((request, next) -> {
					try {
						return next.handle(request);
					}
					catch (RuntimeException ex) {
						return GatewayServerResponse.ok().build((served, answer) -> {
							served.getRequestDispatcher("/fallback").forward(served, answer);
							return null;
						});
					}
				})
				.filter((request, next) -> LoadBalancerFilterFunctions.lb(request.pathVariable("service"))
					.filter(request, next))
				.build();
		}

		@Bean
		RouterFunction<ServerResponse> fallback() {
			return GatewayRouterFunctions.route("fallback")
				.route(RequestPredicates.path("/fallback"), HandlerFunctions.http())
				.before(BeforeFilterFunctions.uri("http://127.0.0.1:" + FailedRequest.REFUSING.port()))
				.build();
		}

		@Bean
		RequestHttpHeadersFilter requestFilter(UserFilters filters) {
			return (headers, request) -> {
				filters.callUnchecked(UserFilters.TOKEN, request.uri());
				HttpHeaders changed = HttpHeaders.copyOf(headers);
				UserFilters.headers(request.uri()).forEach(changed::add);
				return changed;
			};
		}

		@Bean
		ResponseHttpHeadersFilter answerFilter(UserFilters filters) {
			return (headers, answer) -> {
				filters.callUnchecked(UserFilters.AUDIT,
						ServletUriComponentsBuilder.fromCurrentRequest().build().toUri());
				return headers;
			};
		}

		@Bean(defaultCandidate = false)
		@LoadBalanced
		RestClient.Builder clients(RestClientBuilderConfigurer boot) {
			return boot.configure(RestClient.builder());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ Ejections.class, UserFilters.class, Http2Clients.class, OwnHttpClientTests.FollowingGateway.class })
	static class WebFluxGateway {

		@Bean
		NettyReactiveWebServerFactory webServerFactory() {
			return new NettyReactiveWebServerFactory();
		}

		@Bean
		@Order(Ordered.LOWEST_PRECEDENCE - 1)
		GlobalFilter filter(UserFilters filters) {
			return (exchange, chain) -> {
				URI uri = exchange.getRequest().getURI();
				ServerWebExchange changed = exchange.mutate()
					.request((request) -> request.headers((headers) -> UserFilters.headers(uri).forEach(headers::add)))
					.build();
				return filters.callReactively(UserFilters.TOKEN, uri)
					.then(chain.filter(changed))
					.then(filters.callReactively(UserFilters.AUDIT, uri))
					.then(Mono.fromSupplier(() -> UserFilters.replacedStatus(exchange.getResponse().getHeaders())))
					.doOnNext(exchange.getResponse()::setStatusCode)
					.then();
			};
		}

	}

}
