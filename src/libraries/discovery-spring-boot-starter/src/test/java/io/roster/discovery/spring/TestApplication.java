package io.roster.discovery.spring;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.RefusingPort;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.awaitility.Awaitility;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * An application as a user would write it, which serves and calls others. The properties
 * classes of the tests in both packages count as its own.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@AutoConfigurationPackage(basePackages = { "io.roster.discovery.spring", "io.roster.config.spring" })
@RestController
public class TestApplication {

	/** For an application that nobody calls. */
	public static final String NO_SERVER = "spring.main.web-application-type=none";

	static {
		// a busy machine starts an application in seconds
		Awaitility.setDefaultTimeout(Duration.ofSeconds(30));
	}

	private final Environment environment;

	TestApplication(Environment environment) {
		this.environment = environment;
	}

	@Bean
	@LoadBalanced
	RestClient.Builder restClientBuilder() {
		return RestClient.builder();
	}

	@Bean
	@LoadBalanced
	WebClient.Builder webClientBuilder() {
		return WebClient.builder();
	}

	@GetMapping("/port")
	public String port() {
		return this.environment.getRequiredProperty("local.server.port");
	}

	@PostMapping("/port")
	String postPort() {
		return port();
	}

	/** What the caller has sent. */
	@GetMapping("/headers")
	public String headers(@RequestHeader HttpHeaders headers) {
		return String.valueOf(headers);
	}

	public static SpringApplication application(LocalEnsemble ensemble, String... properties) {
		List<String> all = new ArrayList<>(
				List.of("server.port=0", "spring.main.banner-mode=off", "spring.main.register-shutdown-hook=false",
						"spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
						"spring.cloud.zookeeper.discovery.instance-host=127.0.0.1",
						"roster.discovery.drain-grace=300ms", "roster.discovery.startup-wait=10s"));
		all.addAll(Arrays.asList(properties));
		return new SpringApplicationBuilder(TestApplication.class).properties(all.toArray(String[]::new)).application();
	}

	public static ConfigurableApplicationContext start(LocalEnsemble ensemble, String name, String... properties) {
		return application(ensemble, properties).run("--spring.application.name=" + name);
	}

	/** Starts an application that only calls others. */
	public static ConfigurableApplicationContext startConsumer(LocalEnsemble ensemble, String... properties) {
		List<String> all = new ArrayList<>(List.of("spring.cloud.zookeeper.discovery.register=false", NO_SERVER));
		all.addAll(Arrays.asList(properties));
		return start(ensemble, "consumer", all.toArray(String[]::new));
	}

	/** As a program in Go would register an instance at which nobody listens any more. */
	public static String registerRefusing(ConfigurableApplicationContext consumer, String service) throws Exception {
		return register(consumer, service, String.valueOf(RefusingPort.shared()));
	}

	/** As a program in Go would register an instance on this machine. */
	public static String register(ConfigurableApplicationContext consumer, String service, String port)
			throws Exception {
		return consumer.getBean(CuratorFramework.class)
			.create()
			.creatingParentsIfNeeded()
			.withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
			.forPath("/servers/" + service, ("127.0.0.1:" + port).getBytes(UTF_8));
	}

	public static RestClient client(ConfigurableApplicationContext consumer) {
		return consumer.getBean(RestClient.Builder.class).build();
	}

	public static String port(ConfigurableApplicationContext context) {
		return context.getEnvironment().getRequiredProperty("local.server.port");
	}

}
