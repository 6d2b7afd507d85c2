package io.roster.discovery.spring.loadbalancer.clients;

import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
class IgnoredRetryPropertiesTests {

	@ParameterizedTest
	@CsvSource({ "retry.retry-on-all-operations, true, true", "retry.retry-on-all-operations, false, false",
			"clients.bikes.retry.backoff.enabled, true, true",
			"retry.retryable-exceptions[0], java.io.IOException, true", "retry.enabled, false, false",
			"retry.retryableStatusCodes[0], 503, false", "zone, north, false" })
	void namesOnlyThePropertiesWithoutEffect(String key, String value, boolean named, CapturedOutput output) {
		IgnoredRetryProperties.warn(new MockEnvironment().withProperty("spring.cloud.loadbalancer." + key, value));
		if (named) {
			assertThat(output).containsOnlyOnce("spring.cloud.loadbalancer." + key);
		}
		else {
			assertThat(output).doesNotContain("These properties");
		}
	}

}
