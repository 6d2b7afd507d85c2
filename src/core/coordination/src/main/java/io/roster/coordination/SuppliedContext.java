package io.roster.coordination;

import java.util.Objects;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import org.jspecify.annotations.Nullable;

/**
 * Supplies ZooKeeper's client with the keys and trusted certificates for one connection.
 * This class is only public because ZooKeeper instantiates it. Use {@link ClientTls}
 * instead.
 */
public final class SuppliedContext implements Supplier<SSLContext> {

	private static final ThreadLocal<@Nullable Supplier<SSLContext>> expected = new ThreadLocal<>();

	/**
	 * Creates an instance. Called reflectively by ZooKeeper.
	 */
	public SuppliedContext() {
	}

	/**
	 * Sets the supplier to which the next {@link #get()} call on the current thread
	 * delegates.
	 */
	static void expect(Supplier<SSLContext> contexts) {
		expected.set(contexts);
	}

	@Override
	public SSLContext get() {
		Supplier<SSLContext> contexts = Objects.requireNonNull(expected.get(), "Use ClientTls for a client with TLS");
		expected.remove();
		return contexts.get();
	}

}
