package io.roster.ensemble;

import java.util.Objects;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import org.jspecify.annotations.Nullable;

/**
 * Supplies the current {@link SSLContext} for client connections to the members in this
 * JVM. This class is public only because ZooKeeper instantiates it for each client
 * connection; use {@link MemberTls} instead.
 */
public final class MemberSslContext implements Supplier<SSLContext> {

	private static volatile @Nullable Supplier<SSLContext> contexts;

	/**
	 * Sets the source of SSL contexts for all members in this JVM.
	 */
	static void setContextSupplier(Supplier<SSLContext> newContexts) {
		contexts = newContexts;
	}

	@Override
	public SSLContext get() {
		return currentContext();
	}

	private static SSLContext currentContext() {
		return Objects.requireNonNull(contexts, "Use MemberTls for a member with TLS").get();
	}

	/**
	 * Supplies the {@link SSLContext} for connections between members. ZooKeeper calls
	 * this supplier once per member.
	 */
	public static final class OfPeers implements Supplier<SSLContext> {

		@Override
		public SSLContext get() {
			return new PeerSslContext(MemberSslContext::currentContext);
		}

	}

}
