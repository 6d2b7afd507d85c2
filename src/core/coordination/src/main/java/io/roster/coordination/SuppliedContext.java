package io.roster.coordination;

import java.util.Objects;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import org.jspecify.annotations.Nullable;

/**
 * Gives ZooKeeper's client the keys and the trusted certificates for one connection. Only
 * public because ZooKeeper makes the object: use {@link ClientTls}.
 */
public final class SuppliedContext implements Supplier<SSLContext> {

	private static final ThreadLocal<@Nullable Supplier<SSLContext>> expected = new ThreadLocal<>();

	/** Called by ZooKeeper. */
	public SuppliedContext() {
	}

	/** Says what the next object of this thread gives. */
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
