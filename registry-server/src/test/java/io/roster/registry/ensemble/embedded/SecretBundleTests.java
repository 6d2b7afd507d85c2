package io.roster.registry.ensemble.embedded;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

import javax.net.ssl.X509TrustManager;

import io.roster.ensemble.RefusingPort;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.Extension;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

@Tag("slow")
class SecretBundleTests {

	private static final List<String> HOSTS = List.of("roster-1.example.com", "192.0.2.1", "2001:db8::1");

	private static final PermittedNames DOMAINS = new PermittedNames(
			List.of("example.com", "192.0.2.0/24", "2001:db8::1"));

	private final String secret = random();

	@TempDir
	Path folder;

	@Test
	void allMembersWriteTheSameFileWithoutAKey() throws Exception {
		String file = issuers(new SecretBundle(List.of(this.secret), HOSTS, PermittedNames.ALL));
		assertThat(file).containsOnlyOnce("BEGIN").startsWith("-----BEGIN CERTIFICATE-----");
		assertThat(issuers(new SecretBundle(List.of(this.secret.toUpperCase(Locale.ROOT)), List.of("roster-2"),
				PermittedNames.ALL)))
			.isEqualTo(file);
		assertThat(issuers(new SecretBundle(List.of(random()), HOSTS, PermittedNames.ALL))).isNotEqualTo(file);
	}

	/** Another result would make each installed ca.crt useless. */
	@Test
	void theIssuerOfASecretIsTheSameInEachRelease() throws Exception {
		byte[] squares = new byte[32];
		for (int i = 0; i < squares.length; i++) {
			squares[i] = (byte) (i * i);
		}
		SharedSecret known = new SharedSecret(HexFormat.of().formatHex(squares));
		assertThat(new SecretIssuer(known, PermittedNames.ALL).certificate().getSubjectX500Principal().getName())
			.isEqualTo("CN=Roster issuer 7c4d52265a04");
	}

	@Test
	void theIssuerIsOnlyForServersAndClientsOfTls() throws Exception {
		assertThat(
				new SecretIssuer(new SharedSecret(this.secret), PermittedNames.ALL).certificate().getExtendedKeyUsage())
			.containsExactly("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");
	}

	@Test
	void membersWithAndWithoutDomainsTrustEachOther() throws Exception {
		DefaultSslBundleRegistry registry = new DefaultSslBundleRegistry();
		new SecretBundle(List.of(this.secret), HOSTS, DOMAINS).registerBundles(registry);
		check(registry.getBundle("roster"), bundle(this.secret));
		check(bundle(this.secret), registry.getBundle("roster"));
	}

	@ParameterizedTest
	@CsvSource({ "added.example.com, true", "192.0.2.77, true", "localhost, true", "::1, true", "example.org, false",
			"badexample.com, false", "198.51.100.1, false", "2001:db8::2, false" })
	void theIssuerIsValidOnlyForItsDomains(String host, boolean valid) throws Exception {
		X509Certificate issuer = new SecretIssuer(new SharedSecret(this.secret), DOMAINS).certificate();
		DefaultSslBundleRegistry registry = new DefaultSslBundleRegistry();
		new SecretBundle(List.of(this.secret), List.of(host, "localhost"), PermittedNames.ALL)
			.registerBundles(registry);
		X509CertSelector permitted = new X509CertSelector();
		permitted.setNameConstraints(
				ASN1OctetString.getInstance(issuer.getExtensionValue(Extension.nameConstraints.getId())).getOctets());
		assertThat(permitted.match(certificate(registry.getBundle("roster")))).isEqualTo(valid);
	}

	@ParameterizedTest
	@CsvSource({ "roster-1, example.com, needs the name 'roster-1'", "192.0.2.1, example.com, needs the name",
			"a.example.com, *.example.com, is neither a domain", "a.example.com, 10.0.0.0/33, is neither a domain" })
	void wrongDomainsRefuseTheStart(String host, String domain, String reason) {
		assertThatExceptionOfType(FailureAnalyzedException.class)
			.isThrownBy(
					() -> new SecretBundle(List.of(this.secret), List.of(host), new PermittedNames(List.of(domain))))
			.withMessageContaining(reason);
	}

	@Test
	void aCertificateNamesItsHostsAndIsValidWhateverTheClockSays() throws Exception {
		X509Certificate own = certificate(bundle(this.secret));
		assertThat(own.getSubjectAlternativeNames()).containsExactly(List.of(2, "roster-1.example.com"),
				List.of(7, "192.0.2.1"), List.of(7, "2001:db8:0:0:0:0:0:1"));
		for (X509Certificate each : List.of(own,
				new SecretIssuer(new SharedSecret(this.secret), PermittedNames.ALL).certificate())) {
			for (String time : List.of("2001-01-01T00:00:00Z", "2500-01-01T00:00:00Z")) {
				assertThatNoException().isThrownBy(() -> each.checkValidity(Date.from(Instant.parse(time))));
			}
		}
	}

	@Test
	void eachStepOfAReplacementTrustsTheStepsBesideIt() throws Exception {
		String next = random();
		List<SslBundle> steps = List.of(bundle(this.secret), bundle(this.secret, next), bundle(next, this.secret),
				bundle(next));
		for (int i = 1; i < steps.size(); i++) {
			check(steps.get(i - 1), steps.get(i));
			check(steps.get(i), steps.get(i - 1));
		}
		assertThatExceptionOfType(CertificateException.class).isThrownBy(() -> check(steps.get(3), steps.get(1)));
	}

	@ParameterizedTest
	@MethodSource
	void aWeakSecretIsRefusedAndNotShown(String weak, String reason) {
		assertThatExceptionOfType(FailureAnalyzedException.class).isThrownBy(() -> bundle(this.secret, weak))
			.withMessageContainingAll("roster.embedded.tls-secret", reason)
			.withMessageNotContainingAny(weak, this.secret);
	}

	static Stream<Arguments> aWeakSecretIsRefusedAndNotShown() {
		byte[] counting = new byte[32];
		for (int i = 0; i < counting.length; i++) {
			counting[i] = (byte) i;
		}
		return Stream.of(Arguments.of(random().substring(1), "has 63 characters"),
				Arguments.of("a long sentence is easier to guess than it looks, even with 1234", "other characters"),
				Arguments.of("0".repeat(64), "can be guessed"),
				Arguments.of("0123456789abcdef".repeat(4), "can be guessed"),
				Arguments.of(HexFormat.of().formatHex(counting), "can be guessed"));
	}

	@Test
	void aNameWithAPortIsRefused() {
		assertThatExceptionOfType(FailureAnalyzedException.class).isThrownBy(
				() -> new SecretBundle(List.of(this.secret), List.of("roster.example.com:8760"), PermittedNames.ALL))
			.withMessageContaining("'roster.example.com:8760' is neither a host name");
	}

	@Test
	void anEmptySecretDoesNotSwitchTlsOff() {
		assertThat(failureWith("roster.embedded.tls-secret=")).contains("roster.embedded.tls-secret is empty");
	}

	@Test
	void aProcessWithoutAMemberRefusesTheSecret() {
		assertThat(failureWith("roster.embedded.tls-secret=" + this.secret,
				"spring.cloud.zookeeper.connect-string=" + RefusingPort.address()))
			.contains("this process has none");
	}

	private String failureWith(String... properties) {
		StringBuilder message = new StringBuilder();
		new ApplicationContextRunner().withUserConfiguration(BoundProperties.class, SecretConfiguration.class)
			.withPropertyValues(properties)
			.withPropertyValues("roster.embedded.data-dir=" + this.folder)
			.run((context) -> message.append(context.getStartupFailure()));
		return message.toString();
	}

	private String issuers(SecretBundle bundle) throws Exception {
		return Files.readString(bundle.writeIssuers(this.folder));
	}

	private static void check(SslBundle truster, SslBundle other) throws Exception {
		X509TrustManager trust = (X509TrustManager) truster.getManagers().getTrustManagers()[0];
		X509Certificate[] chain = { certificate(other) };
		trust.checkServerTrusted(chain, "ECDHE_ECDSA");
		trust.checkClientTrusted(chain, "EC");
	}

	private static X509Certificate certificate(SslBundle bundle) throws Exception {
		KeyStore keys = Objects.requireNonNull(bundle.getStores().getKeyStore());
		return (X509Certificate) keys.getCertificate(keys.aliases().nextElement());
	}

	private static SslBundle bundle(String... secrets) throws Exception {
		DefaultSslBundleRegistry registry = new DefaultSslBundleRegistry();
		new SecretBundle(List.of(secrets), HOSTS, PermittedNames.ALL).registerBundles(registry);
		return registry.getBundle("roster");
	}

	private static String random() {
		byte[] bytes = new byte[32];
		new SecureRandom().nextBytes(bytes);
		return HexFormat.of().formatHex(bytes);
	}

	@EnableConfigurationProperties({ SecretProperties.class, EmbeddedProperties.class })
	static class BoundProperties {

	}

}
