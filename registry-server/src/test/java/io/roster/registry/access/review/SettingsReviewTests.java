package io.roster.registry.access.review;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import io.roster.registry.access.acl.AclProperties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;

import static org.assertj.core.api.Assertions.assertThat;

/** Which settings are a finding. The addresses are only read, and never called. */
class SettingsReviewTests {

	private static final String CONNECT = "spring.cloud.zookeeper.connect-string=";

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			server.address=127.0.0.1 | ''
			server.address=0.0.0.0 | note http-plain
			server.address=0.0.0.0 server.ssl.bundle=a | ''
			server.address=0.0.0.0 server.ssl.bundle=a server.ssl.enabled=false | note http-plain
			server.address=0.0.0.0 server.ssl.bundle=a roster.access.plain-port=8760 | note http-plain
			""")
	void httpFindingsWithCredentialsDependOnTheSettings(String properties, String expected) {
		Binder settings = settings(properties);
		HttpReview review = new HttpReview(false, settings.bindOrCreate("server", ServerProperties.class), settings);
		assertThat(text(review.findings())).isEqualTo(expected);
	}

	@Test
	void zooKeeperWithoutUsersIsAWarningOnANetworkOnly() {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				Coordination open = Coordination.connect(ensemble.connectString(), Clients.SESSION)) {
			for (String local : List.of("roster.embedded.members=",
					CONNECT + "localhost:2181,[::1]:2181,127.0.0.2/a")) {
				assertThat(findings(open, local)).as(local).isEqualTo("note zookeeper-open");
			}
			for (String remote : List.of("localhost:2181,zk.invalid:2181", "127.0.0.1.invalid")) {
				assertThat(findings(open, CONNECT + remote)).as(remote)
					.isEqualTo("warning zookeeper-open, note zookeeper-plain");
			}
		}
	}

	private static String findings(Coordination coordination, String properties) {
		Binder settings = settings(properties);
		return text(new ZooKeeperReview(coordination, settings.bindOrCreate("roster.zookeeper", AclProperties.class),
				new DefaultSslBundleRegistry(), settings)
			.findings());
	}

	private static Binder settings(String properties) {
		return new Binder(new MapConfigurationPropertySource(Stream.of(properties.split(" "))
			.map((property) -> property.split("=", 2))
			.collect(Collectors.toMap((pair) -> pair[0], (pair) -> pair[1]))));
	}

	private static String text(List<Finding> findings) {
		return findings.stream()
			.map((finding) -> finding.severity() + " " + finding.code())
			.collect(Collectors.joining(", "));
	}

}
