package io.roster.config.spring;

import java.net.URI;
import java.util.List;
import java.util.Map;

import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.validation.BindingResult;
import org.springframework.validation.Errors;
import org.springframework.validation.FieldError;
import org.springframework.validation.Validator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Every viewer reads a report, and the messages of an application may have a password.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class ConfigSecretsTests {

	@Test
	void onlyTheLogHasTheMessagesOfTheApplication(CapturedOutput output) throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				CuratorFramework client = CuratorFrameworkFactory.newClient(ensemble.connectString(),
						new RetryOneTime(100))) {
			client.start();
			ConfigOperator operator = new ConfigOperator(ensemble, client, "shop");
			try (ConfigurableApplicationContext context = operator.run(Beans.class, "broker.host=mq",
					"broker.password=s3cret")) {
				for (String host : List.of("mq 2", "invalid", "field", "object", "key")) {
					operator.push("broker.host=" + host);
					assertThat(operator.shown("broker.host")).startsWith("refused").doesNotContain("s3cret");
					assertThat(output).contains("amqp://shop:s3cret@" + host);
				}
			}
		}
	}

	@Test
	void theNameOfAnOverridingSourceIsReportedWithoutCredentials() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				CuratorFramework client = CuratorFrameworkFactory.newClient(ensemble.connectString(),
						new RetryOneTime(100))) {
			client.start();
			ConfigOperator operator = new ConfigOperator(ensemble, client, "shop");
			try (ConfigurableApplicationContext context = operator.run(Beans.class, "broker.host=mq")) {
				for (String name : List.of("Config resource 'URL [http://shop:s3cret@files/shop.yml]'",
						"https://files/shop.yml?token=s3cret", "configserver:https://git/s3cret/shop.yml",
						"http://shop:a/b s3cret#@files", "jdbc:oracle:thin:shop/s3cret@db", "vault:shop;key=s3cret")) {
					context.getEnvironment()
						.getPropertySources()
						.addFirst(new MapPropertySource(name, Map.of("limit", "1")));
					operator.push("limit=" + name.length());
					assertThat(operator.shown("limit")).startsWith("overridden").doesNotContain("s3cret");
				}
			}
		}
	}

	@EnableConfigurationProperties(Broker.class)
	static class Beans {

	}

	@ConfigurationProperties("broker")
	record Broker(String host, String password) implements Validator {

		@Override
		public boolean supports(Class<?> type) {
			return type == Broker.class;
		}

		@Override
		public void validate(Object target, Errors errors) {
			Broker broker = (Broker) target;
			String url = URI.create("amqp://shop:" + broker.password + "@" + broker.host).toString();
			switch (broker.host) {
				case "invalid" -> throw new InvalidConfigurationPropertyValueException("broker.host", broker.host, url);
				case "field" -> errors.rejectValue("host", "unknown", url);
				case "object" -> errors.reject("unknown", url);
				case "key" ->
					((BindingResult) errors).addError(new FieldError("broker", "peers[" + url + "]", "is unknown"));
				default -> {
				}
			}
		}

	}

}
