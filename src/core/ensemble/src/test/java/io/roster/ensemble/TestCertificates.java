package io.roster.ensemble;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A key with a certificate that is its own issuer, made by {@code keytool}, for the tests
 * of all modules. Nothing of it outlives the folder.
 */
public final class TestCertificates {

	private static final char[] PASSWORD = "test-only".toCharArray();

	/** Saves time in a short-lived JVM, and on a password that protects nothing. */
	private static final List<String> QUICK_KEYTOOL = List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC",
			"-J-Dkeystore.pkcs12.keyPbeIterationCount=1", "-J-Dkeystore.pkcs12.certPbeIterationCount=1",
			"-J-Dkeystore.pkcs12.macIterationCount=1");

	private final Path file;

	private final KeyStore keys;

	private TestCertificates(Path file, KeyStore keys) {
		this.file = file;
		this.keys = keys;
	}

	/**
	 * Makes a key and its certificate, valid now for 127.0.0.1 and localhost.
	 * @param folder where the files are made
	 * @param name the name in the certificate
	 */
	public static TestCertificates create(Path folder, String name) {
		return create(folder, name, "-ext", "san=ip:127.0.0.1,dns:localhost");
	}

	/**
	 * Makes a key and its certificate.
	 * @param folder where the files are made
	 * @param name the name in the certificate
	 * @param options further options of {@code keytool -genkeypair}
	 */
	public static TestCertificates create(Path folder, String name, String... options) {
		try {
			Path file = Files.createTempDirectory(folder, name).resolve("keys.p12");
			keytool(file,
					Stream.concat(Stream.of("-genkeypair", "-alias", "key", "-keyalg", "EC", "-dname", "CN=" + name),
							Stream.of(options)));
			return new TestCertificates(file, load(file));
		}
		catch (IOException | GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * The same key with a certificate of another issuer.
	 * @param issuer its certificate has been made with {@code -ext bc:c}
	 * @param options further options of {@code keytool -gencert}
	 */
	public TestCertificates signedBy(TestCertificates issuer, String... options) {
		try {
			Path request = this.file.resolveSibling("request");
			Path answer = this.file.resolveSibling("answer");
			keytool(this.file, Stream.of("-certreq", "-alias", "key", "-file", request.toString()));
			keytool(issuer.file, Stream.concat(Stream.of("-gencert", "-alias", "key", "-infile", request.toString(),
					"-outfile", answer.toString()), Stream.of(options)));
			KeyStore signed = load(this.file);
			try (InputStream in = Files.newInputStream(answer)) {
				Certificate certificate = CertificateFactory.getInstance("X.509").generateCertificate(in);
				signed.setKeyEntry("key", this.keys.getKey("key", PASSWORD), PASSWORD,
						new Certificate[] { certificate, issuer.certificate() });
			}
			return new TestCertificates(this.file, signed);
		}
		catch (IOException | GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static void keytool(Path file, Stream<String> options) throws IOException {
		Path log = file.resolveSibling("log");
		List<String> command = Stream
			.of(Stream.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString()),
					QUICK_KEYTOOL.stream(), options,
					Stream.of("-storetype", "PKCS12", "-keystore", file.toString(), "-storepass", new String(PASSWORD)))
			.flatMap((part) -> part)
			.toList();
		try {
			Process keytool = new ProcessBuilder(command).redirectErrorStream(true)
				.redirectOutput(log.toFile())
				.start();
			if (!keytool.waitFor(60, TimeUnit.SECONDS) || keytool.exitValue() != 0) {
				throw new IllegalStateException(Files.readString(log));
			}
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static KeyStore load(Path file) throws IOException, GeneralSecurityException {
		KeyStore keys = KeyStore.getInstance("PKCS12");
		try (InputStream in = Files.newInputStream(file)) {
			keys.load(in, PASSWORD);
		}
		return keys;
	}

	/** With this key, trusting some certificates. */
	public SSLContext context(TestCertificates... trusted) {
		try {
			KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
			managers.init(this.keys, PASSWORD);
			SSLContext context = SSLContext.getInstance("TLS");
			context.init(managers.getKeyManagers(), trust(trusted).getTrustManagers(), null);
			return context;
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Without a key, trusting some certificates. */
	public static SSLContext withoutKey(TestCertificates... trusted) {
		try {
			SSLContext context = SSLContext.getInstance("TLS");
			context.init(null, trust(trusted).getTrustManagers(), null);
			return context;
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static TrustManagerFactory trust(TestCertificates... trusted) throws GeneralSecurityException {
		try {
			KeyStore store = KeyStore.getInstance("PKCS12");
			store.load(null, null);
			for (TestCertificates each : trusted) {
				store.setCertificateEntry("trusted-" + store.size(), each.certificate());
			}
			TrustManagerFactory managers = TrustManagerFactory.getInstance("PKIX");
			managers.init(store);
			return managers;
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private Certificate certificate() throws GeneralSecurityException {
		return this.keys.getCertificate("key");
	}

	/** The certificates as PEM, for a file or a property. */
	public static String certificatesPem(TestCertificates... certificates) {
		StringBuilder pem = new StringBuilder();
		Stream.of(certificates).forEach((each) -> {
			try {
				pem.append(pem("CERTIFICATE", each.certificate().getEncoded()));
			}
			catch (GeneralSecurityException ex) {
				throw new IllegalStateException(ex);
			}
		});
		return pem.toString();
	}

	/** The private key as PEM. */
	public String keyPem() {
		try {
			return pem("PRIVATE KEY", this.keys.getKey("key", PASSWORD).getEncoded());
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static String pem(String type, byte[] content) {
		return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder(64, new byte[] { '\n' }).encodeToString(content)
				+ "\n-----END " + type + "-----\n";
	}

}
