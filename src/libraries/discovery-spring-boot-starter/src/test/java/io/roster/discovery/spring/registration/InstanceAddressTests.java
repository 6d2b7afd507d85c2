package io.roster.discovery.spring.registration;

import java.util.Map;

import io.roster.discovery.spring.registration.InstanceAddress.Reach;
import org.jspecify.annotations.Nullable;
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
	void theHostIsTheIpAddressUnlessTheApplicationNeedsItsHostName(String property, String address) {
		new ApplicationContextRunner().withUserConfiguration(Machine.class)
			.withPropertyValues(property)
			.run((context) -> assertThat(context.getBean(ZookeeperDiscoveryProperties.class).getInstanceHost())
				.isEqualTo(address));
	}

	/** The ensemble is on this machine, too: no network leads to others. */
	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void warnsOnceOfANetworkThatEndsAtThisMachine(CapturedOutput output) {
		Laptop laptop = new Laptop(new MockEnvironment());
		assertThat(laptop.moveTo("10.0.0.1", null, Map.of("10.0.0.1", Reach.NETWORK))).isEqualTo("10.0.0.1");
		assertThat(output).doesNotContain("keeps 10.0.0.1");
		assertThat(laptop.moveTo("172.17.0.1", null, Map.of("172.17.0.1", Reach.MACHINE))).isEqualTo("10.0.0.1");
		assertThat(laptop.moveTo("", null, Map.of())).isEqualTo("10.0.0.1");
		assertThat(output).containsOnlyOnce("keeps 10.0.0.1")
			.contains("spring.cloud.zookeeper.discovery.instance-host");
	}

	@Test
	void followsTheMachineToOtherNetworksAndBack() {
		Laptop laptop = new Laptop(new MockEnvironment());
		assertThat(laptop.moveTo("10.0.0.7", null, Map.of("10.0.0.7", Reach.NETWORK))).isEqualTo("10.0.0.7");
		assertThat(laptop.address.currentAddressFor("bikes.example.org")).isEqualTo("bikes.example.org");
		assertThat(laptop.moveTo("127.0.0.1", "fd00::7", Map.of("fd00::7", Reach.NETWORK))).isEqualTo("fd00::7");
		assertThat(laptop.moveTo("10.0.0.7", "10.0.0.7", Map.of("10.0.0.7", Reach.NETWORK, "10.0.0.1", Reach.NETWORK)))
			.isEqualTo("10.0.0.1");
	}

	@ParameterizedTest
	@CsvSource({ "anna, '', 10.8.0.2", "'', '', 10.0.0.1", "anna, 10.0, 10.0.0.1" })
	void aLaneUsesItsTunnelToTheEnsemble(String lane, String preferred, String address) {
		Laptop laptop = new Laptop(new MockEnvironment().withProperty("roster.lane", lane)
			.withProperty("spring.cloud.inetutils.preferred-networks", preferred));
		assertThat(laptop.moveTo("10.0.0.1", "10.8.0.2", Map.of("10.0.0.1", Reach.NETWORK, "10.8.0.2", Reach.TUNNEL)))
			.isEqualTo(address);
	}

	/** Only root can change real networks. */
	private static final class Laptop extends InstanceAddress.Networks {

		private final InstanceAddress address;

		private Map<String, Reach> addresses = Map.of("10.0.0.1", Reach.NETWORK);

		private String registered = "10.0.0.1";

		private String first = "10.0.0.1";

		private @Nullable String routed;

		Laptop(Environment environment) {
			super(environment);
			this.address = new InstanceAddress(environment, this);
			this.address.postProcessAfterInitialization(new Machine().properties(), "");
		}

		String moveTo(String first, @Nullable String routed, Map<String, Reach> addresses) {
			this.first = first;
			this.routed = routed;
			this.addresses = addresses;
			this.address.checkForChange(() -> this.registered = this.address.currentAddressFor("10.0.0.1"));
			return this.registered;
		}

		@Override
		Map<String, Reach> addresses() {
			return this.addresses;
		}

		@Override
		String firstNonLoopbackAddress(Map<String, Reach> addresses) {
			return this.first;
		}

		@Override
		@Nullable String localAddressTowardsEnsemble() {
			return this.routed;
		}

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
