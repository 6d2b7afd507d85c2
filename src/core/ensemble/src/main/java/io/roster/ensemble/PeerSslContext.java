package io.roster.ensemble;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.security.SecureRandom;
import java.util.function.Supplier;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

import org.jspecify.annotations.Nullable;

/**
 * The {@link SSLContext} for connections between members. ZooKeeper keeps a single
 * context for as long as a member runs, so this implementation delegates to the latest
 * context for each connection, which picks up renewed certificates. Outgoing connections
 * also verify the host name of the other member.
 */
final class PeerSslContext extends SSLContext {

	/**
	 * Creates a context that delegates to the given supplier, which is also called
	 * immediately to obtain the security provider.
	 */
	PeerSslContext(Supplier<SSLContext> newest) {
		super(new DelegatingSpi(newest), newest.get().getProvider(), "TLS");
	}

	private static final class DelegatingSpi extends SSLContextSpi {

		private final Supplier<SSLContext> newest;

		DelegatingSpi(Supplier<SSLContext> newest) {
			this.newest = newest;
		}

		@Override
		protected void engineInit(KeyManager @Nullable [] km, TrustManager @Nullable [] tm, @Nullable SecureRandom sr) {
			throw new UnsupportedOperationException("The certificates come from MemberTls");
		}

		@Override
		protected SSLSocketFactory engineGetSocketFactory() {
			return new DelegatingSocketFactory();
		}

		@Override
		protected SSLServerSocketFactory engineGetServerSocketFactory() {
			return this.newest.get().getServerSocketFactory();
		}

		@Override
		protected SSLEngine engineCreateSSLEngine() {
			return this.newest.get().createSSLEngine();
		}

		@Override
		protected SSLEngine engineCreateSSLEngine(String host, int port) {
			return this.newest.get().createSSLEngine(host, port);
		}

		@Override
		protected SSLSessionContext engineGetServerSessionContext() {
			return this.newest.get().getServerSessionContext();
		}

		@Override
		protected SSLSessionContext engineGetClientSessionContext() {
			return this.newest.get().getClientSessionContext();
		}

		@Override
		protected SSLParameters engineGetDefaultSSLParameters() {
			return this.newest.get().getDefaultSSLParameters();
		}

		@Override
		protected SSLParameters engineGetSupportedSSLParameters() {
			return this.newest.get().getSupportedSSLParameters();
		}

		private final class DelegatingSocketFactory extends SSLSocketFactory {

			private SSLSocketFactory factory() {
				return DelegatingSpi.this.newest.get().getSocketFactory();
			}

			/**
			 * Creates an unconnected socket with host name verification. ZooKeeper uses
			 * this method for outgoing connections to other members. It uses the other
			 * overloads, which add no such verification, only for accepted connections.
			 */
			@Override
			public Socket createSocket() throws IOException {
				SSLSocket socket = (SSLSocket) factory().createSocket();
				SSLParameters parameters = socket.getSSLParameters();
				parameters.setEndpointIdentificationAlgorithm("HTTPS");
				socket.setSSLParameters(parameters);
				return socket;
			}

			@Override
			public Socket createSocket(Socket socket, @Nullable InputStream consumed, boolean autoClose)
					throws IOException {
				return factory().createSocket(socket, consumed, autoClose);
			}

			@Override
			public Socket createSocket(Socket socket, @Nullable String host, int port, boolean autoClose)
					throws IOException {
				return factory().createSocket(socket, host, port, autoClose);
			}

			@Override
			public Socket createSocket(String host, int port) throws IOException {
				return factory().createSocket(host, port);
			}

			@Override
			public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
				return factory().createSocket(host, port, localHost, localPort);
			}

			@Override
			public Socket createSocket(InetAddress host, int port) throws IOException {
				return factory().createSocket(host, port);
			}

			@Override
			public Socket createSocket(InetAddress address, int port, InetAddress localAddress, int localPort)
					throws IOException {
				return factory().createSocket(address, port, localAddress, localPort);
			}

			@Override
			public String[] getDefaultCipherSuites() {
				return factory().getDefaultCipherSuites();
			}

			@Override
			public String[] getSupportedCipherSuites() {
				return factory().getSupportedCipherSuites();
			}

		}

	}

}
