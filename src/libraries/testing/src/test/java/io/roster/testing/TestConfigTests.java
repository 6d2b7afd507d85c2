package io.roster.testing;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

import com.example.CompanyProperties;
import io.roster.discovery.ReportNode;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

@SpringBootTest(properties = "spring.config.import=zookeeper:")
@EmbeddedRoster
class TestConfigTests {

	@Autowired
	private TestConfig config;

	@Autowired
	private CuratorFramework client;

	@Test
	void aValueReachesThePropertiesOfASharedModule(@Autowired CompanyProperties company) throws Exception {
		this.config.set("company.seats", "2");
		assertThat(company.getSeats()).isEqualTo(2);
		assertThat(report()).contains("\"kind\":\"unknown\",\"property\":\"company.seats\"");
	}

	@Test
	void aValueThatNeedsARestartFails() {
		assertThatIllegalStateException().isThrownBy(() -> this.config.set("frame.size", "3"))
			.withMessageContaining("only at the start");
	}

	@Test
	void aValueBelowThePrefixOfARecordReachesItsOwnClass(@Autowired Paint paint) {
		this.config.set("frame.paint.color", "red");
		assertThat(paint.color).isEqualTo("red");
	}

	@Test
	void onlyTheTestGetsTheMessageOfARefusal() throws Exception {
		assertThatIllegalStateException().isThrownBy(() -> this.config.set("company.seats", "0"))
			.withMessageContaining("a bike needs a seat");
		assertThat(report()).contains("company.seats").doesNotContain("a bike needs a seat");
	}

	@Test
	void aValueThatAConditionHasReadIsNotReportedAsInUse(@Autowired Bell bell) throws Exception {
		this.config.set("bell.enabled", "true");
		assertThat(bell.enabled).isTrue();
		assertThat(report()).contains("\"kind\":\"unknown\",\"property\":\"bell.enabled\"");
		this.config.unset("bell.enabled");
		assertThat(report()).doesNotContain("bell.enabled");
	}

	@Test
	void aMapKeyWithSlashesIsSetRefusedAndUnset(@Autowired Bell bell) {
		this.config.set("bell.volumes[/city/**]", "3");
		assertThat(bell.getVolumes()).isEqualTo(Map.of("/city/**", 3));
		assertThatIllegalStateException().isThrownBy(() -> this.config.set("bell.volumes[/city/**]", "loud"))
			.withMessageContaining("'loud' is not a whole number");
		this.config.unset("bell.volumes[/city/**]");
		assertThat(bell.getVolumes()).isEmpty();
	}

	private String report() throws Exception {
		StringBuilder all = new StringBuilder();
		for (String bucket : ReportNode.BUCKETS) {
			for (String name : this.client.getChildren().forPath(bucket)) {
				all.append(new String(this.client.getData().forPath(bucket + "/" + name), StandardCharsets.UTF_8));
			}
		}
		return all.toString();
	}

	@TestConfiguration(proxyBeanMethods = false)
	@EnableConfigurationProperties({ CompanyProperties.class, Bell.class, Frame.class, Paint.class })
	static class Beans {

		@Bean
		@ConditionalOnProperty("bell.enabled")
		String sound() {
			return "ring";
		}

	}

	@ConfigurationProperties("frame")
	record Frame(int size) {
	}

	@ConfigurationProperties("frame.paint")
	public static class Paint {

		private String color = "black";

		public void setColor(String color) {
			this.color = color;
		}

	}

	@ConfigurationProperties("bell")
	public static class Bell {

		private boolean enabled;

		private final Map<String, Integer> volumes = new HashMap<>();

		public Map<String, Integer> getVolumes() {
			return this.volumes;
		}

		public void setEnabled(boolean enabled) {
			this.enabled = enabled;
		}

	}

}
