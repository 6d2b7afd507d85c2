package io.roster.command.api;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Collection;

import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

import io.roster.command.terminal.Failure;
import io.roster.command.terminal.InputFile;

/**
 * The certificates of a PEM file, which replace Java's default trust store. This class is
 * used only if such a file is configured, because initializing TLS is slow.
 */
public final class TrustedCertificates {

	private final SSLContext context;

	/**
	 * The socket factory, cached because Java reuses a connection only with the same
	 * factory.
	 */
	private final SSLSocketFactory sockets;

	/**
	 * Creates an SSL context that trusts the certificates in the given file.
	 * @param content the reader for the file, which caches the content of a pipe
	 * @param source the option or environment variable that names the file, for error
	 * messages
	 * @throws Failure if the file cannot be read or contains no certificates
	 */
	TrustedCertificates(Path file, InputFile content, String source) {
		try {
			KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
			store.load(null, null);
			for (Certificate certificate : read(file, content, "the file " + file + " of " + source)) {
				store.setCertificateEntry("trusted-" + store.size(), certificate);
			}
			TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
			trust.init(store);
			this.context = SSLContext.getInstance("TLS");
			this.context.init(null, trust.getTrustManagers(), null);
			this.sockets = this.context.getSocketFactory();
		}
		catch (GeneralSecurityException | IOException ex) {
			throw new IllegalStateException("TLS cannot be prepared: " + ex, ex);
		}
	}

	private static Collection<? extends Certificate> read(Path file, InputFile content, String name) {
		String expected = name + " has no certificates in PEM, which begin with -----BEGIN CERTIFICATE-----";
		if (!Files.isReadable(file) || Files.isDirectory(file)) {
			String problem = Files.exists(file) ? " cannot be read" : " does not exist";
			throw new Failure(Failure.USAGE, name + problem);
		}
		try {
			// ISO 8859-1 keeps each byte, so DER and comments in any encoding pass
			// unchanged.
			byte[] bytes = content.read(file, StandardCharsets.ISO_8859_1).getBytes(StandardCharsets.ISO_8859_1);
			InputStream in = new ByteArrayInputStream(bytes);
			Collection<? extends Certificate> found = CertificateFactory.getInstance("X.509").generateCertificates(in);
			if (found.isEmpty()) {
				throw new Failure(Failure.USAGE, expected);
			}
			return found;
		}
		catch (CertificateException ex) {
			throw new Failure(Failure.USAGE, expected + ", or has something else too: " + ex.getMessage());
		}
		catch (IOException ex) {
			throw new Failure(Failure.USAGE, name + " cannot be read: " + ex.getMessage());
		}
	}

	public SSLContext context() {
		return this.context;
	}

	/**
	 * Makes an HTTPS connection trust these certificates. Does nothing for plain HTTP.
	 */
	void applyTo(HttpURLConnection connection) {
		if (connection instanceof HttpsURLConnection secure) {
			secure.setSSLSocketFactory(this.sockets);
		}
	}

}
