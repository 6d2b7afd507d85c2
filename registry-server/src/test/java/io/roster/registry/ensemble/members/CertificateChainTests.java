package io.roster.registry.ensemble.members;

import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import javax.security.auth.x500.X500Principal;

import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class CertificateChainTests {

	private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

	private static final Map<String, KeyPair> keys = new HashMap<>();

	private static final Map<String, X509Certificate> certificates = new HashMap<>();

	@BeforeAll
	static void issue() throws Exception {
		for (String name : List.of("server", "issuer", "root", "former")) {
			keys.put(name, KeyPairGenerator.getInstance("EC").generateKeyPair());
		}
		issue("server", "server", "issuer", 90);
		issue("issuer", "issuer", "root", 2);
		issue("renewed", "issuer", "root", 900);
		issue("root", "root", "root", 3000);
		issue("old-root", "root", "root", -1);
		issue("cross", "root", "former", -1);
		issue("former", "former", "former", -1);
		issue("back", "former", "root", 900);
		keys.put("issuer", KeyPairGenerator.getInstance("EC").generateKeyPair());
		issue("namesake", "issuer", "root", 900);
	}

	private static void issue(String label, String subject, String issuer, int daysLeft) throws Exception {
		JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(new X500Principal("CN=" + issuer),
				BigInteger.valueOf(certificates.size() + 1), Date.from(Instant.EPOCH),
				Date.from(NOW.plus(Duration.ofDays(daysLeft))), new X500Principal("CN=" + subject),
				keysOf(subject).getPublic());
		certificates.put(label, new JcaX509CertificateConverter().getCertificate(
				builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keysOf(issuer).getPrivate()))));
	}

	private static KeyPair keysOf(String name) {
		return Objects.requireNonNull(keys.get(name));
	}

	@ParameterizedTest(name = "presents {0}, trusts {1}")
	@CsvSource(delimiter = '|', textBlock = """
			''                             | root          | ''
			server issuer                  | root          | server issuer
			server root issuer             | root          | server issuer root
			server issuer                  | renewed       | server issuer
			server issuer renewed          | root          | server renewed
			server issuer namesake         | root          | server issuer
			server issuer former           | ''            | server issuer
			server issuer cross former     | root          | server issuer
			server issuer cross root       | ''            | server issuer root
			server issuer cross            | former        | server issuer cross
			server issuer cross            | old-root      | server issuer cross
			server issuer old-root         | old-root root | server issuer
			server issuer cross back       | ''            | server issuer cross back
			root cross former              | ''            | root
			""")
	void onlyTheIssuersThatAClientNeedsCount(String presented, String trusted, String needed) {
		assertThat(new CertificateChain(named(presented)).needed(named(trusted), NOW)).isEqualTo(named(needed));
	}

	private static List<X509Certificate> named(String labels) {
		return Stream.of(labels.split(" ", -1)).filter((label) -> !label.isEmpty()).map(certificates::get).toList();
	}

}
