package io.roster.discovery.spring.loadbalancer;

import java.util.List;

import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.registry.ImportHttpServices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class HttpServiceGroupWarningTests {

	@Test
	void anUnknownNameGetsTheRemedyOnceWithTheGroupsThatLackAUrl(CapturedOutput output) {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1); ConfigurableApplicationContext caller = start(ensemble)) {
			for (int i = 0; i < 2; i++) {
				assertThatRuntimeException().isThrownBy(caller.getBean(Weather.class)::today)
					.withMessageContaining("No instances available");
			}
		}
		assertThat(output.getAll().lines().filter((line) -> line.contains("'weather.invalid' is"))).singleElement()
			.asString()
			.contains("spring.http.serviceclient.GROUP.base-url")
			.endsWith("[weather]");
	}

	private static ConfigurableApplicationContext start(LocalEnsemble ensemble) {
		SpringApplication application = TestApplication.application(ensemble, TestApplication.NO_SERVER,
				"spring.http.serviceclient.cityMaps.base-url=http://maps.invalid");
		application.addPrimarySources(List.of(Clients.class));
		return application.run();
	}

	@HttpExchange("http://weather.invalid")
	interface Weather {

		@GetExchange("/today")
		String today();

	}

	interface Maps {

		@GetExchange("/city")
		String city();

	}

	@ImportHttpServices(group = "cityMaps", types = Maps.class)
	@ImportHttpServices(group = "weather", types = Weather.class)
	static class Clients {

	}

}
