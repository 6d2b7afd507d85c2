package io.roster.ensemble;

import java.util.Objects;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import org.jspecify.annotations.Nullable;

/**
 * Gives the members of this JVM their keys and trusted certificates. Only public because
 * ZooKeeper makes an object for each connection of a client: use {@link MemberTls}.
 */
public final class MemberSslContext implements Supplier<SSLContext> {

	private static volatile @Nullable Supplier<SSLContext> contexts;

	static void use(Supplier<SSLContext> newContexts) {
		contexts = newContexts;
	}

	@Override
	public SSLContext get() {
		return newest();
	}

	private static SSLContext newest() {
		return Objects.requireNonNull(contexts, "Use MemberTls for a member with TLS").get();
	}

	/**
	 * The same for the connections between members. ZooKeeper asks once for each member.
	 */
	public static final class OfPeers implements Supplier<SSLContext> {

		@Override
		public SSLContext get() {
			return new PeerSslContext(MemberSslContext::newest);
		}

	}

}
