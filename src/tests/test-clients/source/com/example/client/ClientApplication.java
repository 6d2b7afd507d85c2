package com.example.client;

import java.util.List;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/**
 * An application of Spring Cloud. Its registry is that of the starter on its class path.
 */
@SpringBootApplication
public class ClientApplication {

	public static void main(String[] args) {
		SpringApplication.run(ClientApplication.class, args);
	}

	@Configuration(proxyBeanMethods = false)
	static class Clients {

		@Bean(defaultCandidate = false)
		@LoadBalanced
		RestClient.Builder balanced(RestClientBuilderConfigurer boot) {
			return boot.configure(RestClient.builder());
		}

	}

	@RestController
	static class Calls {

		private final DiscoveryClient discovery;

		private final RestClient client;

		private final int port;

		Calls(DiscoveryClient discovery, @LoadBalanced RestClient.Builder clients, @Value("${server.port}") int port) {
			this.discovery = discovery;
			this.client = clients.build();
			this.port = port;
		}

		/** The instances to which this application would send requests. */
		@GetMapping("/seen/{service}")
		List<ServiceInstance> seen(@PathVariable String service) {
			return this.discovery.getInstances(service);
		}

		/** Calls another service by its name. */
		@GetMapping("/call/{service}/{path}")
		String call(@PathVariable String service, @PathVariable String path) {
			return String
				.valueOf(this.client.get().uri("http://{service}/{path}", service, path).retrieve().body(String.class));
		}

		@GetMapping("/port")
		int port() {
			return this.port;
		}

	}

}
