package io.roster.discovery.spring.registration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.cloud.commons.util.InetUtils.HostInfo;
import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The address that callers get, on a machine that calls itself pod-1 and has the address
 * 10.0.0.1.
 */
class InstanceAddressTests {

	@ParameterizedTest
	@CsvSource({ "server.port=8080, 10.0.0.1", "server.address=0.0.0.0, 10.0.0.1", "server.address=127.0.0.1, 10.0.0.1",
			"server.address=10.9.0.1, 10.9.0.1", "server.ssl.bundle=web, pod-1",
			"spring.cloud.zookeeper.discovery.prefer-ip-address=false, pod-1",
			"spring.cloud.zookeeper.discovery.instance-host=bikes.example.org, bikes.example.org",
			"spring.cloud.zookeeper.discovery.instance-ip-address=10.8.0.1, 10.8.0.1" })
	void isTheIpAddressUnlessTheApplicationNeedsItsHostName(String property, String address) {
		new ApplicationContextRunner().withUserConfiguration(Machine.class)
			.withPropertyValues(property)
			.run((context) -> assertThat(context.getBean(ZookeeperDiscoveryProperties.class).getInstanceHost())
				.isEqualTo(address));
	}

	/** The ensemble is on this machine, too: no network leads to others. */
	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void warnsOfANetworkThatEndsAtThisMachine(CapturedOutput output) {
		MockEnvironment environment = new MockEnvironment();
		ZookeeperDiscoveryProperties properties = new Machine().properties();
		new InstanceAddress(environment, (address) -> "eth0").postProcessAfterInitialization(properties, "");
		assertThat(output).doesNotContain("10.0.0.1");
		new InstanceAddress(environment, (address) -> "docker0").postProcessAfterInitialization(properties, "");
		assertThat(properties.getInstanceHost()).isEqualTo("10.0.0.1");
		assertThat(output).contains("10.0.0.1", "docker0", "spring.cloud.zookeeper.discovery.instance-host");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableConfigurationProperties
	static class Machine {

		@Bean
		static InstanceAddress instanceAddress(Environment environment) {
			return new InstanceAddress(environment);
		}

		@Bean
		ZookeeperDiscoveryProperties properties() {
			HostInfo host = new HostInfo("pod-1");
			host.setIpAddress("10.0.0.1");
			return new ZookeeperDiscoveryProperties(new InetUtils(new InetUtilsProperties()) {
				@Override
				public HostInfo findFirstNonLoopbackHostInfo() {
					return host;
				}
			});
		}

	}

}
