package io.roster.discovery.spring;

import java.time.Duration;
import java.util.Properties;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@ExtendWith(OutputCaptureExtension.class)
@Isolated("sets system properties")
@Tag("slow")
@Tag("variant")
class MissingBoringSslTests {

	private final Properties original = (Properties) System.getProperties().clone();

	@AfterEach
	void restoreSystemProperties() {
		System.getProperties().keySet().retainAll(this.original.keySet());
		System.getProperties().putAll(this.original);
	}

	@Test
	void anApplicationThatSelectsOpenSslStartsAndLogsTheMissingDependency(CapturedOutput output) {
		System.setProperty("zookeeper.client.secure", "true");
		System.setProperty("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
		System.setProperty("zookeeper.ssl.sslProvider", "OPENSSL");
		try (Peer server = Peer.silent();
				ConfigurableApplicationContext context = SpringApplication.run(TestApplication.class, "--server.port=0",
						"--server.address=127.0.0.1", "--spring.application.name=bikes",
						"--spring.cloud.zookeeper.connect-string=127.0.0.1:" + server.port())) {
			assertThat(context.isRunning()).isTrue();
			await().atMost(Duration.ofSeconds(30))
				.untilAsserted(() -> assertThat(output)
					.contains("Add the dependency io.netty:netty-tcnative-boringssl-static"));
		}
	}

}
