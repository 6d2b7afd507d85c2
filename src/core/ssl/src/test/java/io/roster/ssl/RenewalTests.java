package io.roster.ssl;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStoreException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Objects;

import io.roster.ensemble.TestCertificates;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings("NullAway.Init")
class RenewalTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final String BUNDLE = "spring.ssl.bundle.pem.own.";

	private static final String CAUSE = "Private key in keystore matches none of the certificates";

	private static TestCertificates old;

	private static TestCertificates renewed;

	@TempDir
	private Path files;

	@BeforeAll
	static void makeCertificates(@TempDir Path folder) {
		old = TestCertificates.create(folder, "old");
		renewed = TestCertificates.create(folder, "renewed");
	}

	@Test
	void theOldCertificateIsUsedUntilTheNewCertificateHasAMatchingKey(CapturedOutput output) throws IOException {
		application(old, old).run((context) -> {
			FollowedBundle<String> subject = follow(context, "own");
			writeCertificate(renewed);
			await().atMost(BOUND).until(() -> output.getAll().contains(CAUSE));
			assertThat(subject.get()).isEqualTo("CN=old");
			writeKey(renewed);
			await().atMost(BOUND).until(() -> subject.get().equals("CN=renewed"));
		});
	}

	@Test
	void aKeyThatDoesNotFitAtTheStartIsNamedAndTheApplicationStarts(CapturedOutput output) throws IOException {
		application(renewed, old).run((context) -> {
			assertThat(follow(context, "own").get()).isEqualTo("CN=renewed");
			assertThat(output.getAll()).contains("The key of the SSL bundle 'own' fails its check: " + CAUSE);
		});
	}

	@Test
	void theCheckCanBeSwitchedOff() throws IOException {
		application(old, old).withPropertyValues(BUNDLE + "keystore.verify-keys=false").run((context) -> {
			FollowedBundle<String> subject = follow(context, "own");
			writeCertificate(renewed);
			await().atMost(BOUND).until(() -> subject.get().equals("CN=renewed"));
		});
	}

	@ParameterizedTest
	@CsvSource({ "server.ssl.bundle=own, false", "roster.locks.client.ssl.bundle=own, true",
			"roster.ssl.verify-all-bundles=true, true" })
	void onlyRostersBundlesAreChecked(String property, boolean checked) throws IOException {
		application(old, old).withPropertyValues("roster.zookeeper.ssl.bundle=other", property)
			.run((context) -> assertThat(context.getBean(SslProperties.class).getBundle().getPem())
				.hasEntrySatisfying("own", (own) -> assertThat(own.getKeystore().isVerifyKeys()).isEqualTo(checked)));
	}

	@Test
	void aWrongNameIsRefusedWithTheNamesThatExist() throws IOException {
		application(old, old).run((context) -> assertThatException().isThrownBy(() -> follow(context, "onw"))
			.withMessageContainingAll("some.ssl.bundle", "There are own"));
	}

	private ApplicationContextRunner application(TestCertificates certificate, TestCertificates key)
			throws IOException {
		return new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(SslAutoConfiguration.class, KeyVerificationAutoConfiguration.class))
			.withPropertyValues("roster.zookeeper.ssl.bundle=own")
			.withPropertyValues("spring.ssl.bundle.watch.file.quiet-period=100ms", BUNDLE + "reload-on-update=true",
					BUNDLE + "key.alias=own", BUNDLE + "keystore.certificate=" + writeCertificate(certificate),
					BUNDLE + "keystore.private-key=" + writeKey(key));
	}

	private Path writeCertificate(TestCertificates pair) throws IOException {
		return Files.writeString(this.files.resolve("tls.crt"), TestCertificates.certificatesPem(pair));
	}

	private Path writeKey(TestCertificates pair) throws IOException {
		return Files.writeString(this.files.resolve("tls.key"), pair.keyPem());
	}

	private static FollowedBundle<String> follow(ApplicationContext context, String name) {
		return FollowedBundle.of("some.ssl.bundle", name, context.getBean(SslBundles.class), RenewalTests::subject);
	}

	private static String subject(SslBundle bundle) {
		try {
			return ((X509Certificate) Objects.requireNonNull(bundle.getStores().getKeyStore()).getCertificate("own"))
				.getSubjectX500Principal()
				.getName();
		}
		catch (KeyStoreException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
