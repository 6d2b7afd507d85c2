package io.roster.discovery.spring.clientfactory;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.roster.ensemble.LocalEnsemble;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.BlockingLoadBalancerInterceptor;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.HintRequestContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequestTransformer;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.mock.http.client.MockClientHttpRequest;
import org.springframework.mock.http.client.MockClientHttpResponse;

import static org.assertj.core.api.Assertions.assertThat;

/** The cache does not change which beans and properties a call uses. */
@NullMarked
@SuppressWarnings("NullAway.Init") // the application starts once for all tests
class CachingClientFactoryTests {

	private static LocalEnsemble ensemble;

	private static ConfigurableApplicationContext context;

	private static LoadBalancerClientFactory factory;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.run("--spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
					"--spring.cloud.discovery.client.simple.instances.bikes[0].uri=http://127.0.0.1:7");
		factory = context.getBean("loadBalancerClientFactory", CachingClientFactory.class);
	}

	@AfterAll
	static void stop() {
		context.close();
		ensemble.close();
	}

	@Test
	void eachCallUsesLifecyclesTransformersAndTheCurrentHint() throws IOException {
		call();
		TestPropertyValues.of("spring.cloud.loadbalancer.hint.bikes=fast").applyTo(context);
		ConfigurationPropertiesRebinder rebinder = context.getBean(ConfigurationPropertiesRebinder.class);
		rebinder.getBeanNames()
			.stream()
			.filter((name) -> name.contains("LoadBalancerClients"))
			.forEach(rebinder::rebind);
		call();
		assertThat(context.getBean(Recorder.class).events).containsExactly("default", "chosen", "http://127.0.0.1:7/a",
				"SUCCESS", "fast", "chosen", "http://127.0.0.1:7/a", "SUCCESS");
	}

	@Test
	void aPrototypeIsCreatedForEachLookupOfItsService() {
		assertThat(factory.getInstances("bikes", Recorder.class)).containsOnlyKeys("recorder");
		assertThat(factory.getInstances("trips", Recorder.class)).containsOnlyKeys("recorder", "prototype")
			.isNotEqualTo(factory.getInstances("trips", Recorder.class));
		Recorder first = factory.getInstance("trips", Recorder.class);
		assertThat(factory.getInstance("trips", Recorder.class)).isNotSameAs(first);
	}

	@Test
	void aCallerMayChangeTheReturnedMap() {
		for (int lookup = 0; lookup < 3; lookup++) {
			assertThat(Objects.requireNonNull(factory.getInstances("bikes", Recorder.class)).remove("recorder"))
				.isNotNull();
		}
	}

	@Test
	void theBeansOfADestroyedContextAreNotReturned() {
		Object before = factory.getInstance("bikes");
		factory.destroy();
		assertThat(factory.getInstance("bikes")).isNotNull().isNotSameAs(before);
	}

	private static void call() throws IOException {
		context.getBean(BlockingLoadBalancerInterceptor.class)
			.intercept(new MockClientHttpRequest(HttpMethod.GET, URI.create("http://bikes/a")), new byte[0],
					(request, body) -> new MockClientHttpResponse(body, HttpStatus.OK))
			.close();
	}

	@EnableAutoConfiguration
	@LoadBalancerClient(name = "trips", configuration = Trips.class)
	static class Application {

		@Bean
		Recorder recorder() {
			return new Recorder();
		}

		@Bean
		LoadBalancerRequestTransformer transformer(Recorder recorder) {
			return (request, instance) -> {
				recorder.events.add(request.getURI().toString());
				return request;
			};
		}

	}

	static class Trips {

		@Bean
		@Scope("prototype")
		Recorder prototype() {
			return new Recorder();
		}

	}

	static class Recorder implements LoadBalancerLifecycle<HintRequestContext, Object, ServiceInstance> {

		private final List<String> events = new ArrayList<>();

		@Override
		public void onStart(Request<HintRequestContext> request) {
			this.events.add(Objects.requireNonNull(request.getContext()).getHint());
		}

		@Override
		public void onStartRequest(Request<HintRequestContext> request, Response<ServiceInstance> response) {
			this.events.add("chosen");
		}

		@Override
		public void onComplete(CompletionContext<Object, ServiceInstance, HintRequestContext> completion) {
			this.events.add(completion.status().name());
		}

	}

}
