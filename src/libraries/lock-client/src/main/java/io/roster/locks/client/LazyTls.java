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
 * An {@link SSLContext} implementation for the JDK's HTTP client that obtains its
 * delegate from a supplier for each new TLS connection. As a result, a client with only
 * http URLs never loads the trusted certificates, which would delay the first lock of a
 * process, and a client with https URLs picks up rotated certificates.
 */
final class LazyTls extends SSLContextSpi {

	private final Supplier<SSLContext> contexts;

	private LazyTls(Supplier<SSLContext> contexts) {
		this.contexts = contexts;
	}

	/**
	 * Creates a context that lazily delegates to the contexts from the given supplier.
	 */
	static SSLContext of(Supplier<SSLContext> contexts) {
		return new SSLContext(new LazyTls(contexts), null, "TLS") {
		};
	}

	/**
	 * Returns the default {@link SSLContext} of the JVM, which is used unless another
	 * context is configured.
	 */
	static SSLContext defaultContext() {
		try {
			return SSLContext.getDefault();
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("the default SSLContext of this application is not available", ex);
		}
	}

	@Override
	protected void engineInit(KeyManager @Nullable [] keys, TrustManager @Nullable [] trust,
			@Nullable SecureRandom random) {
		// The supplied contexts are already initialized.
	}

	/**
	 * Returns parameters that enable TLS 1.3 and 1.2, which the JDK's HTTP client uses
	 * regardless of the context.
	 */
	static SSLParameters defaultParameters() {
		return new SSLParameters(null, new String[] { "TLSv1.3", "TLSv1.2" });
	}

	/**
	 * Returns {@link #defaultParameters()} without obtaining the delegate.
	 */
	@Override
	protected SSLParameters engineGetDefaultSSLParameters() {
		return defaultParameters();
	}

	/**
	 * Returns {@link #defaultParameters()} without obtaining the delegate.
	 */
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
