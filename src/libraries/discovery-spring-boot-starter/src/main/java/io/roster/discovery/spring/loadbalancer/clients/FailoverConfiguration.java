package io.roster.discovery.spring.loadbalancer.clients;

import java.util.ArrayList;
import java.util.List;

import feign.Client;
import io.roster.discovery.spring.RosterDiscoveryProperties;
import io.roster.discovery.spring.lane.CurrentLane;
import io.roster.discovery.spring.loadbalancer.ClientDisconnectHandler;
import io.roster.discovery.spring.loadbalancer.Failover;
import io.roster.discovery.spring.loadbalancer.GatewayAttempts;
import io.roster.discovery.spring.loadbalancer.blocking.FailoverInterceptor;
import io.roster.discovery.spring.loadbalancer.feign.FailoverFeignClient;
import io.roster.discovery.spring.loadbalancer.gateway.FailoverGatewayFilter;
import io.roster.discovery.spring.loadbalancer.gateway.FailoverProxyExchange;
import io.roster.discovery.spring.loadbalancer.gateway.FailoverWebSocketClient;
import io.roster.discovery.spring.loadbalancer.reactive.FailoverExchangeFilter;
import io.roster.discovery.spring.loadbalancer.reactive.ReactorNettyClients;
import io.roster.discovery.spring.support.Warnings;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.BlockingLoadBalancerInterceptor;
import org.springframework.cloud.client.loadbalancer.DeferringLoadBalancerInterceptor;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequestFactory;
import org.springframework.cloud.client.loadbalancer.RestTemplateCustomizer;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancedExchangeFilterFunction;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerClientRequestTransformer;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.gateway.config.HttpClientCustomizer;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.server.mvc.handler.ProxyExchange;
import org.springframework.cloud.openfeign.loadbalancer.FeignBlockingLoadBalancerClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.web.reactive.function.client.WebClient;

/**
 * Configures each of the application's HTTP clients to retry a failed request on another
 * instance.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(HttpMethod.class)
@ConditionalOnProperty(name = "roster.discovery.failover.enabled", matchIfMissing = true)
class FailoverConfiguration {

	/**
	 * Creates the retry loop, and warns about Spring Cloud's retry properties that it
	 * ignores.
	 */
	@Bean
	Failover rosterFailover(RosterDiscoveryProperties properties, Environment environment,
			ReactiveLoadBalancer.Factory<ServiceInstance> loadBalancers) {
		Warnings.check(() -> IgnoredRetryProperties.warn(environment));
		return new Failover(properties.failover().maxAttempts(), loadBalancers::getProperties);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ClientHttpRequestInterceptor.class)
	@ConditionalOnBean(LoadBalancerClient.class)
	static class RestClientConfiguration {

		@Bean
		static Precedence rosterInterceptorPrecedence() {
			return new Precedence(BlockingLoadBalancerInterceptor.class, FailoverInterceptor.class);
		}

		@Bean
		FailoverInterceptor rosterFailoverInterceptor(LoadBalancerClient client,
				LoadBalancerRequestFactory requestFactory, Failover failover, CurrentLane lane) {
			return new FailoverInterceptor(client, requestFactory, failover, lane);
		}

		/**
		 * Creates a {@link FailoverInterceptor.Deferring} in place of Spring Cloud's
		 * deferring interceptor, so that the outcome is observed at the end of the
		 * interceptor chain.
		 */
		@Bean
		static DeferringLoadBalancerInterceptor rosterDeferringLoadBalancerInterceptor(
				ObjectProvider<BlockingLoadBalancerInterceptor> interceptors) {
			return new FailoverInterceptor.Deferring(interceptors);
		}

		/**
		 * Adds the failover interceptor to load-balanced templates. Spring Cloud's
		 * customizer would add the Spring Retry interceptor instead, if that library is
		 * present.
		 */
		@Bean
		@ConditionalOnMissingBean
		RestTemplateCustomizer rosterRestTemplateCustomizer(BlockingLoadBalancerInterceptor interceptor) {
			return (restTemplate) -> {
				List<ClientHttpRequestInterceptor> interceptors = new ArrayList<>(restTemplate.getInterceptors());
				interceptors.add(interceptor);
				restTemplate.setInterceptors(interceptors);
			};
		}

	}

	/**
	 * Instruments the HTTP clients that Spring Boot configures. Other clients report
	 * their outcomes less precisely.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ClientHttpRequestFactoryBuilder.class)
	static class HttpClientConfiguration {

		@Bean
		static HttpClientReplacement rosterHttpClientReplacement(ConfigurableListableBeanFactory beans) {
			return new HttpClientReplacement(beans);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ ClientHttpRequestFactoryBuilder.class, HttpClientBuilder.class })
	static class ApacheConfiguration {

		/**
		 * Creates a customizer that gives load-balanced requests of Apache's blocking
		 * client a default connect timeout, and keeps the client from retrying them after
		 * a response.
		 */
		@Bean
		ApacheClients.Blocking rosterApacheCustomizer() {
			return new ApacheClients.Blocking();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(value = { ClientHttpRequestFactoryBuilder.class, HttpClientBuilder.class, WebClient.class },
			name = "org.apache.hc.core5.reactive.ReactiveResponseConsumer")
	static class ReactiveApacheConfiguration {

		/**
		 * Creates a customizer that keeps Apache's reactive client from retrying a
		 * load-balanced request after a response.
		 */
		@Bean
		ApacheClients.Reactive rosterReactiveApacheCustomizer() {
			return new ApacheClients.Reactive();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ FeignBlockingLoadBalancerClient.class, HttpClientBuilder.class })
	static class FeignApacheConfiguration {

		/**
		 * Creates a customizer that keeps OpenFeign's Apache client from retrying a
		 * load-balanced request after a response.
		 */
		@Bean
		ApacheClients.Feign rosterFeignApacheCustomizer() {
			return new ApacheClients.Feign();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(WebClient.class)
	static class WebClientConfiguration {

		@Bean
		static Precedence rosterExchangeFilterPrecedence() {
			return new Precedence(LoadBalancedExchangeFilterFunction.class, FailoverExchangeFilter.class);
		}

		@Bean
		FailoverExchangeFilter rosterFailoverExchangeFilter(ReactiveLoadBalancer.Factory<ServiceInstance> loadBalancers,
				List<LoadBalancerClientRequestTransformer> transformers, Failover failover, CurrentLane lane) {
			return new FailoverExchangeFilter(loadBalancers, transformers, failover, lane);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ProxyExchange.class)
	static class WebMvcGatewayConfiguration {

		@Bean
		static FailoverProxyExchange.Replacement rosterProxyExchangeReplacement(BeanFactory beans) {
			return new FailoverProxyExchange.Replacement(beans);
		}

		@Bean
		GatewayAttempts rosterGatewayAttempts(Failover failover) {
			return new GatewayAttempts(failover);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(GlobalFilter.class)
	static class WebFluxGatewayConfiguration {

		@Bean
		FailoverGatewayFilter rosterFailoverGatewayFilter(Failover failover) {
			return new FailoverGatewayFilter(failover);
		}

		/**
		 * Creates the decorator that distinguishes a client's disconnect from an expired
		 * time limiter, both of which cancel a request.
		 */
		@Bean
		ClientDisconnectHandler rosterClientDisconnectHandler() {
			return new ClientDisconnectHandler();
		}

		/**
		 * Creates the filter that reports the outcome of the exchange with an instance to
		 * the {@code Attempt}.
		 */
		@Bean
		FailoverGatewayFilter.Exchange rosterGatewayExchange() {
			return new FailoverGatewayFilter.Exchange();
		}

		/**
		 * Creates a customizer that makes the gateway's HTTP client report its responses
		 * and errors to the {@code Attempt}, and gives load-balanced connections a
		 * default connect timeout.
		 */
		@Bean
		HttpClientCustomizer rosterGatewayHttpClientCustomizer() {
			return ReactorNettyClients::instrument;
		}

		@Bean
		static FailoverWebSocketClient.Replacement rosterWebSocketClientReplacement(BeanFactory beans) {
			return new FailoverWebSocketClient.Replacement(beans);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ Client.class, FeignBlockingLoadBalancerClient.class })
	static class FeignConfiguration {

		@Bean
		static FailoverFeignClient.Replacement rosterFeignClientReplacement(ConfigurableListableBeanFactory beans) {
			return new FailoverFeignClient.Replacement(beans);
		}

	}

	/**
	 * Gives an adapter of {@link Failover} precedence over the other load-balancing
	 * interceptors or filters, by marking those as fallbacks. A {@code @Primary} adapter
	 * would also be injected in place of the application's unrelated interceptors.
	 *
	 * @param contract Spring Cloud's interface for load-balancing interceptors or filters
	 * @param adapter Roster's implementation
	 */
	record Precedence(Class<?> contract, Class<?> adapter) implements BeanFactoryPostProcessor {

		@Override
		public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
			for (String name : beans.getBeanNamesForType(this.contract, true, false)) {
				if (beans.containsBeanDefinition(name) && beans.getType(name, false) != this.adapter) {
					beans.getBeanDefinition(name).setFallback(true);
				}
			}
		}

	}

}
