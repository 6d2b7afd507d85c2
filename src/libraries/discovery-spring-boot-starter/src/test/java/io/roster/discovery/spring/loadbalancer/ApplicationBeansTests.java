package io.roster.discovery.spring.loadbalancer;

import java.net.URI;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

import feign.Client;
import io.roster.discovery.InstanceData;
import io.roster.discovery.lane.Lanes;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.registration.Registration;
import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.loadbalancer.blocking.FailoverInterceptor;
import io.roster.discovery.spring.loadbalancer.gateway.FailoverProxyExchange;
import io.roster.ensemble.LocalEnsemble;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.BlockingLoadBalancerInterceptor;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.reactive.DeferringLoadBalancerExchangeFilterFunction;
import org.springframework.cloud.gateway.server.mvc.config.GatewayMvcProperties;
import org.springframework.cloud.gateway.server.mvc.handler.RestClientProxyExchange;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientSpecification;
import org.springframework.cloud.loadbalancer.core.RandomLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ReactorLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;
import org.springframework.cloud.openfeign.loadbalancer.FeignBlockingLoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The application's own beans keep their effect beside Roster's load balancer. */
@NullMarked
@SuppressWarnings("NullAway.Init") // the application starts once for all tests
@Tag("slow")
class ApplicationBeansTests {

	private static LocalEnsemble ensemble;

	private static ConfigurableApplicationContext context;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.run("--spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
					"--spring.cloud.discovery.reactive.enabled=false", "--roster.lanes.enabled=false",
					"--spring.cloud.loadbalancer.cache.ttl=1h",
					"--spring.cloud.loadbalancer.clients.billing.configurations=zone-preference",
					"--spring.cloud.loadbalancer.clients.bikes.configurations=zone-preference");
	}

	@AfterAll
	static void stop() {
		context.close();
		ensemble.close();
	}

	@Test
	void onlyInjectionPointsForLoadBalancingGetFailover() {
		Injected injected = context.getAutowireCapableBeanFactory().createBean(Injected.class);
		assertThat(injected.apiKey()).isSameAs(context.getBean("apiKey"));
		assertThat(injected.loadBalancerInterceptor()).isInstanceOf(FailoverInterceptor.class);
		// Spring Cloud declares this filter as primary.
		assertThat(context.getBean(ExchangeFilterFunction.class))
			.isInstanceOf(DeferringLoadBalancerExchangeFilterFunction.class);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aDefaultConfigurationWinsInEitherOrder(boolean rosterFirst) {
		Class<?>[] classes = { OwnDefaults.class, RosterLoadBalancerClientConfiguration.class };
		if (rosterFirst) {
			Collections.reverse(Arrays.asList(classes));
		}
		LoadBalancerClientFactory factory = new LoadBalancerClientFactory(new LoadBalancerClientsProperties());
		factory.setApplicationContext(context);
		factory.setConfigurations(List.of(new LoadBalancerClientSpecification("default.both", classes)));
		try {
			assertThat(factory.getInstance("stock")).isInstanceOf(RandomLoadBalancer.class);
			assertThat(ports(factory, "stock")).containsExactly(7);
		}
		finally {
			factory.destroy();
		}
	}

	@Test
	void theListOfAnotherRegistryIsCached() {
		for (int call = 0; call < 10; call++) {
			assertThat(ports(context.getBean(LoadBalancerClientFactory.class), "billing")).containsExactly(9);
		}
		assertThat(context.getBean(OtherRegistry.class).lookups).containsOnlyOnce("billing");
	}

	@Test
	void aChangeInRosterEndsTheCachedList() {
		LoadBalancerClientFactory factory = context.getBean(LoadBalancerClientFactory.class);
		Registrar registrar = context.getBean(Registrar.class);
		assertThat(ports(factory, "bikes")).containsExactly(9);
		Registration first = registrar.register("bikes", InstanceData.at("127.0.0.1", 1));
		awaitBikes(1);
		assertThat(ports(factory, "bikes")).containsExactlyInAnyOrder(1, 9);
		registrar.register("bikes", InstanceData.at("127.0.0.1", 2));
		awaitBikes(2);
		assertThat(ports(factory, "bikes")).containsExactlyInAnyOrder(1, 2, 9);
		first.deregister().join();
		awaitBikes(1);
		assertThat(ports(factory, "bikes")).containsExactlyInAnyOrder(2, 9);
	}

	@Test
	void theLaneOfARequestIsIgnoredIfLanesAreDisabled() {
		String inLane = Lanes.registeredName("trips", "anna");
		context.getBean(Registrar.class).register(inLane, InstanceData.at("127.0.0.1", 1));
		await().until(() -> !context.getBean(ServiceLookup.class).routable(inLane).isEmpty());
		RequestData request = new RequestData(ClientRequest.create(HttpMethod.GET, URI.create("http://trips"))
			.header("baggage", "lane=anna")
			.build());
		assertThat(context.getBean(LoadBalancerClient.class)
			.choose("trips", new DefaultRequest<>(new RequestDataContext(request))))
			.extracting(ServiceInstance::getPort)
			.isEqualTo(9);
	}

	@Test
	void feignClientsWithAUrlGetTheOriginalHttpClient() {
		FeignBlockingLoadBalancerClient balanced = (FeignBlockingLoadBalancerClient) context.getBean(Client.class);
		assertThat(balanced.getDelegate().getClass().getName()).startsWith("feign.");
	}

	@Test
	void aSingletonThatIsRegisteredAfterTheFirstLookupIsFound() {
		LoadBalancerClientFactory factory = context.getBean(LoadBalancerClientFactory.class);
		assertThat(factory.getInstances("late", URI.class)).isEmpty();
		context.getBeanFactory().registerSingleton("lateUri", URI.create("late"));
		assertThat(factory.getInstances("late", URI.class)).containsOnlyKeys("lateUri");
	}

	@Test
	void aProxyExchangeKeepsItsClass() {
		Object exchange = new RestClientProxyExchange(RestClient.create(), new GatewayMvcProperties());
		assertThat(new FailoverProxyExchange.Replacement(context).postProcessAfterInitialization(exchange, "exchange"))
			.isInstanceOf(RestClientProxyExchange.class);
	}

	private static void awaitBikes(int count) {
		await().until(() -> context.getBean(ServiceLookup.class).routable("bikes").size() == count);
	}

	private static List<Integer> ports(LoadBalancerClientFactory factory, String service) {
		ServiceInstanceListSupplier supplier = factory.getProvider(service, ServiceInstanceListSupplier.class)
			.getObject();
		return Objects.requireNonNull(supplier.get().blockFirst()).stream().map(ServiceInstance::getPort).toList();
	}

	record Injected(ClientHttpRequestInterceptor apiKey, BlockingLoadBalancerInterceptor loadBalancerInterceptor) {
	}

	@EnableAutoConfiguration
	@Import(OtherRegistry.class)
	static class Application {

		@Bean
		ClientHttpRequestInterceptor apiKey() {
			return (request, body, next) -> next.execute(request, body);
		}

	}

	static class OwnDefaults {

		@Bean
		ReactorLoadBalancer<ServiceInstance> random(ObjectProvider<ServiceInstanceListSupplier> instances) {
			return new RandomLoadBalancer(instances, "stock");
		}

		@Bean
		ServiceInstanceListSupplier fixed() {
			return ServiceInstanceListSuppliers.from("stock",
					new DefaultServiceInstance("1", "stock", "127.0.0.1", 7, false));
		}

	}

	static class OtherRegistry implements DiscoveryClient {

		private final List<String> lookups = new CopyOnWriteArrayList<>();

		@Override
		public String description() {
			return "Another registry";
		}

		@Override
		public List<ServiceInstance> getInstances(String service) {
			this.lookups.add(service);
			return List.of(new DefaultServiceInstance("1", service, "127.0.0.1", 9, false));
		}

		@Override
		public List<String> getServices() {
			return List.of();
		}

		@Override
		public int getOrder() {
			return LOWEST_PRECEDENCE;
		}

	}

}
