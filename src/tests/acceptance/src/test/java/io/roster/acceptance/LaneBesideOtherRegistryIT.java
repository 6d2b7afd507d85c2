package io.roster.acceptance;

import java.nio.file.Path;
import java.util.stream.Stream;

import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.RefusingPort;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An instance in a lane does not become a normal instance at Eureka or Consul. The check
 * precedes the registration, so neither server runs.
 */
@Tag("migration")
class LaneBesideOtherRegistryIT {

	@AutoClose
	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	@TempDir
	Path folder;

	@ParameterizedTest
	@CsvSource({ "spring.cloud.consul.enabled=false, Eureka, eureka.client.register-with-eureka=false",
			"eureka.client.enabled=false, Consul, spring.cloud.consul.discovery.register=false" })
	void aNameWithoutTheLaneFailsTheStartUntilTheRegistrationIsOff(String otherIsOff, String registry, String remedy) {
		// Eureka's virtual address still lacks the lane.
		try (RunningApplication laptop = laptop(otherIsOff, "eureka.instance.appname=shop@anna")) {
			laptop.awaitEnd();
			assertThat(laptop.output()).contains("APPLICATION FAILED TO START", "at " + registry + " as shop,", remedy);
		}
		try (RunningApplication laptop = laptop(otherIsOff, remedy)) {
			assertThat(laptop.awaitReady().output()).contains("This instance is in a lane");
		}
	}

	@Test
	void namesWithTheLaneStart() {
		try (RunningApplication laptop = laptop("eureka.instance.appname=shop@anna",
				"eureka.instance.virtual-host-name=shop@anna", "spring.cloud.consul.enabled=false")) {
			assertThat(laptop.awaitReady().output()).contains("Registering application SHOP@ANNA");
		}
	}

	private RunningApplication laptop(String... properties) {
		Stream<String> common = Stream.of("spring.application.name=shop", "roster.lane=anna",
				"spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString(),
				"eureka.client.service-url.defaultZone=http://" + RefusingPort.address() + "/eureka/",
				"spring.cloud.consul.host=127.0.0.1", "spring.cloud.consul.port=" + RefusingPort.shared());
		return RunningApplication.launch("src/tests/test-clients/both", FreePorts.next(), this.folder,
				Stream.concat(common, Stream.of(properties)).toArray(String[]::new));
	}

}
