package io.roster.benchmark;

import java.util.concurrent.Callable;

import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.io.HttpClientConnectionManager;
import org.apache.hc.core5.util.TimeValue;

import org.springframework.boot.http.client.HttpComponentsClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.autoconfigure.ClientHttpRequestFactoryBuilderCustomizer;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.openfeign.FeignClientBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.client.RestClient;

/**
 * The clients on Apache HttpClient. Their pools keep all connections, and do not validate
 * them after the pause between two turns. With the default pools, 400 instances would
 * measure the cost of connecting.
 */
@Configuration(proxyBeanMethods = false)
class ServletCalls {

	@Bean
	ClientHttpRequestFactoryBuilderCustomizer<HttpComponentsClientHttpRequestFactoryBuilder> restClientPool() {
		return (builder) -> builder.withConnectionManagerCustomizer(ServletCalls::enlarge)
			.withConnectionConfigCustomizer(ServletCalls::skipValidation);
	}

	@Bean
	HttpClientConnectionManager feignPool() {
		ConnectionConfig.Builder connections = ConnectionConfig.custom();
		skipValidation(connections);
		PoolingHttpClientConnectionManagerBuilder pool = PoolingHttpClientConnectionManagerBuilder.create();
		enlarge(pool);
		return pool.setDefaultConnectionConfig(connections.build()).build();
	}

	@Bean(defaultCandidate = false)
	@LoadBalanced
	RestClient.Builder balanced(RestClientBuilderConfigurer configurer) {
		return configurer.configure(RestClient.builder());
	}

	private static void enlarge(PoolingHttpClientConnectionManagerBuilder pool) {
		pool.setMaxConnPerRoute(CallApplication.MOST_THREADS).setMaxConnTotal(4_000);
	}

	private static void skipValidation(ConnectionConfig.Builder connections) {
		connections.setValidateAfterInactivity(TimeValue.ofHours(1));
	}

	static Callable<Boolean> restClient(ApplicationContext context, String host) {
		RestClient.Builder builder = CallApplication.isAddress(host) ? context.getBean(RestClient.Builder.class)
				: context.getBean("balanced", RestClient.Builder.class);
		RestClient client = builder.build();
		String url = "http://" + host + "/";
		return () -> CallBackends.BODY.equals(client.get().uri(url).retrieve().body(String.class));
	}

	static Callable<Boolean> feign(ApplicationContext context, String host) {
		FeignClientBuilder builder = new FeignClientBuilder(context);
		Backend client = CallApplication.isAddress(host)
				? builder.forType(Backend.class, "fixed").url("http://" + host).build()
				: builder.forType(Backend.class, host).build();
		return () -> CallBackends.BODY.equals(client.get());
	}

	interface Backend {

		@GetMapping("/")
		String get();

	}

}
