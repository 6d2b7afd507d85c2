package io.roster.discovery.spring;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.URIParameter;

import javax.security.auth.login.Configuration;

import io.roster.discovery.directory.Directory;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static org.awaitility.Awaitility.await;

/** Applications with the JAAS file of Kafka. */
@ExtendWith(OutputCaptureExtension.class)
@Isolated("a JVM has one JAAS configuration")
@Tag("slow")
class JaasTests {

	@AfterEach
	void reset() {
		Configuration.setConfiguration(null);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "optional:zookeeper:" })
	void anApplicationRegistersAndNamesTheSection(String imports, @TempDir Path folder, CapturedOutput output)
			throws Exception {
		Path file = Files.writeString(folder.resolve("jaas.conf"), """
				KafkaClient { org.apache.kafka.common.security.plain.PlainLoginModule required username="a"; };
				Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="a" password="b"; };
				""");
		Configuration.setConfiguration(Configuration.getInstance("JavaLoginConfig", new URIParameter(file.toUri())));
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				ConfigurableApplicationContext context = TestApplication.start(ensemble, "kafka",
						"spring.config.import=" + imports)) {
			await().until(() -> context.getBean(Directory.class).instances("kafka").instances().size() == 1);
			await().until(() -> output.getOut().contains("JAAS section 'Client'"));
		}
	}

}
