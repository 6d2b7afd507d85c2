package io.roster.acceptance.cluster;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLContext;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

/**
 * What a Secret with a certificate has, each part as PEM.
 *
 * @param issuer {@code ca.crt}
 * @param chain {@code tls.crt}
 * @param key {@code tls.key}
 */
record Certificate(String issuer, String chain, String key) {

	/** Of all key stores. */
	static final String PASSWORD = "for-this-test";

	private static final String ISSUE = """
			set -e
			cd "$FOLDER"
			new='req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1'
			[ -f "$ISSUER.crt" ] || openssl $new -subj "/CN=$ISSUER" -keyout "$ISSUER.key" -out "$ISSUER.crt"
			openssl $new -subj "/CN=$NAME" -keyout tls.key -out tls.crt -CA "$ISSUER.crt" -CAkey "$ISSUER.key" \\
			  -addext basicConstraints=CA:FALSE -addext "extendedKeyUsage=$USAGES" -addext "subjectAltName=$HOSTS"
			""";

	static Certificate read(Cluster cluster, String secret) {
		Map<String, String> data = cluster.client()
			.secrets()
			.inNamespace(cluster.namespace())
			.withName(secret)
			.require()
			.getData();
		UnaryOperator<String> pem = (key) -> new String(Base64.getDecoder().decode(data.get(key)),
				StandardCharsets.US_ASCII);
		return new Certificate(pem.apply("ca.crt"), pem.apply("tls.crt"), pem.apply("tls.key"));
	}

	/**
	 * Makes a certificate with OpenSSL 3, with a key in PKCS #8.
	 * @param folder keeps the issuers
	 * @param issuer the name of the issuer, which is made at its first use
	 * @param usages as OpenSSL names them
	 * @param hosts the first one is also the subject
	 */
	static Certificate issue(Path folder, String issuer, String usages, String... hosts) throws IOException {
		OutsideCommand.run(List.of("bash", "-c", ISSUE), Map.of("FOLDER", folder.toString(), "ISSUER", issuer, "NAME",
				hosts[0], "USAGES", usages, "HOSTS", "DNS:" + String.join(",DNS:", hosts)));
		return new Certificate(Files.readString(folder.resolve(issuer + ".crt")),
				Files.readString(folder.resolve("tls.crt")), Files.readString(folder.resolve("tls.key")));
	}

	/** A key store with trusted issuers, as Base64. */
	static String trustStore(String issuers) {
		return encoded(new PemSslStoreBundle(null, PemSslStoreDetails.forCertificates(issuers)).getTrustStore());
	}

	/** The options for ZooKeeper's client, with the file of {@link #trustStore}. */
	static String zookeeperOptions(String trustStore) {
		return "-Dzookeeper.client.secure=true -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty "
				+ storeOptions("zookeeper.ssl.trustStore", trustStore);
	}

	/** The same, with the file of {@link #keyStore}. */
	static String zookeeperOptions(String trustStore, String keyStore) {
		return zookeeperOptions(trustStore) + " " + storeOptions("zookeeper.ssl.keyStore", keyStore);
	}

	private static String storeOptions(String prefix, String file) {
		return "-D%s.location=%s -D%1$s.type=PKCS12 -D%1$s.password=%s".formatted(prefix, file, PASSWORD);
	}

	/** Makes a Secret as cert-manager does, or replaces it. */
	void write(Cluster cluster, String secret) {
		cluster.client()
			.secrets()
			.inNamespace(cluster.namespace())
			.resource(new SecretBuilder().withNewMetadata()
				.withName(secret)
				.endMetadata()
				.withType("kubernetes.io/tls")
				.withStringData(Map.of("ca.crt", this.issuer, "tls.crt", this.chain, "tls.key", this.key))
				.build())
			.createOr((existing) -> existing.update());
	}

	/** The common name of the issuer. */
	String issuerName() {
		String subject = PemContent.of(this.issuer).getCertificates().get(0).getSubjectX500Principal().getName();
		return Rdn.unescapeValue(subject.substring("CN=".length())).toString();
	}

	/** A key store with the certificate and its key, as Base64. */
	String keyStore() {
		return encoded(new PemSslStoreBundle(details().withPassword(PASSWORD), null).getKeyStore());
	}

	/** Shows this certificate, and trusts the issuer of another one. */
	SSLContext contextFor(Certificate server) {
		return SslBundle.of(new PemSslStoreBundle(details(), PemSslStoreDetails.forCertificates(server.issuer())))
			.createSslContext();
	}

	private PemSslStoreDetails details() {
		return PemSslStoreDetails.forCertificates(this.chain).withPrivateKey(this.key);
	}

	private static String encoded(@Nullable KeyStore store) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try {
			Objects.requireNonNull(store).store(bytes, PASSWORD.toCharArray());
		}
		catch (IOException | GeneralSecurityException ex) {
			throw new IllegalStateException("the key store cannot be written", ex);
		}
		return Base64.getEncoder().encodeToString(bytes.toByteArray());
	}

	/** Without the key. */
	@Override
	public String toString() {
		return this.chain;
	}

}
