package io.roster.locks.client;

import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.function.Supplier;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

import org.jspecify.annotations.Nullable;

/**
 * A context for Java's HTTP client that asks for the real one at each new connection with
 * TLS. So a client of http URLs never loads the trusted certificates, which would delay
 * the first lock of a process. And a client of https URLs uses certificates that have
 * been replaced.
 */
final class LazyTls extends SSLContextSpi {

	private final Supplier<SSLContext> contexts;

	private LazyTls(Supplier<SSLContext> contexts) {
		this.contexts = contexts;
	}

	static SSLContext of(Supplier<SSLContext> contexts) {
		return new SSLContext(new LazyTls(contexts), null, "TLS") {
		};
	}

	/** The context of all connections for which nobody has set another one. */
	static SSLContext ofApplication() {
		try {
			return SSLContext.getDefault();
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("the default SSLContext of this application cannot be had", ex);
		}
	}

	@Override
	protected void engineInit(KeyManager @Nullable [] keys, TrustManager @Nullable [] trust,
			@Nullable SecureRandom random) {
		// There is nothing to set.
	}

	/** Those that Java's HTTP client has, whatever the context says. */
	static SSLParameters usualParameters() {
		return new SSLParameters(null, new String[] { "TLSv1.3", "TLSv1.2" });
	}

	@Override
	protected SSLParameters engineGetDefaultSSLParameters() {
		return usualParameters();
	}

	@Override
	protected SSLParameters engineGetSupportedSSLParameters() {
		return engineGetDefaultSSLParameters();
	}

	@Override
	protected SSLEngine engineCreateSSLEngine() {
		return this.contexts.get().createSSLEngine();
	}

	@Override
	protected SSLEngine engineCreateSSLEngine(String host, int port) {
		return this.contexts.get().createSSLEngine(host, port);
	}

	@Override
	protected SSLSocketFactory engineGetSocketFactory() {
		return this.contexts.get().getSocketFactory();
	}

	@Override
	protected SSLServerSocketFactory engineGetServerSocketFactory() {
		return this.contexts.get().getServerSocketFactory();
	}

	@Override
	protected SSLSessionContext engineGetServerSessionContext() {
		return this.contexts.get().getServerSessionContext();
	}

	@Override
	protected SSLSessionContext engineGetClientSessionContext() {
		return this.contexts.get().getClientSessionContext();
	}

}
