package io.roster.lockservice;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.roster.ensemble.LocalEnsemble;
import io.roster.http.access.TestKey;
import io.roster.http.access.TokenIssuer;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

import org.springframework.util.function.SingletonSupplier;

/**
 * The ensembles and replicas that test classes share, because a start takes seconds. Each
 * replica starts at its first use, and stops after the last test of the process.
 * <p>
 * Other classes run at the same time, so a class must use lock names of its own. A class
 * starts its own replica if it needs other settings, causes faults, or counts all locks.
 */
final class SharedReplicas implements AutoCloseable {

	/** How many calls of one principal may wait at {@link #withCredentials()}. */
	static final int MAX_WAITS = 50;

	static final TestKey BILLING = TestKey.make("billing", "client");

	static final TestKey SHIPPING = TestKey.make("shipping", "client");

	/** For the test that uses up the limits of a principal. */
	static final TestKey CROWD = TestKey.make("crowd", "client");

	static final TestKey VIEWER = TestKey.make("eve", "viewer");

	/** A client whose key names the application {@code orders}. */
	static final TestKey ORDERS = TestKey.make("orders", "client");

	static final TestKey OPERATOR = TestKey.make("ann", "operator");

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	/** The contract lists all locks and deadlocks, so it sees no other tests. */
	private final LocalEnsemble contractEnsemble = LocalEnsemble.start(1);

	/** The service lists and limits the tasks of a whole ensemble. */
	private final LocalEnsemble taskEnsemble = LocalEnsemble.start(1);

	private final TokenIssuer issuer = TokenIssuer.start();

	private final List<Replica> started = new CopyOnWriteArrayList<>();

	private final SingletonSupplier<Replica> first = SingletonSupplier.of(() -> start(this.ensemble));

	private final SingletonSupplier<Replica> withCredentials = SingletonSupplier
		.of(() -> start(this.ensemble, credentials()));

	private final SingletonSupplier<List<Replica>> ofTheContract = SingletonSupplier
		.of(() -> Stream.generate(() -> start(this.contractEnsemble, RemoteContract.properties())).limit(2).toList());

	private final SingletonSupplier<Replica> ofTheTasks = SingletonSupplier.of(() -> start(this.taskEnsemble));

	/** The ensemble of {@link #replica()} and {@link #withCredentials()}. */
	String connectString() {
		return this.ensemble.connectString();
	}

	/** A replica with the default settings. */
	Replica replica() {
		return this.first.obtain();
	}

	/** A replica that asks for the keys of this class, or tokens of {@link #issuer()}. */
	Replica withCredentials() {
		return this.withCredentials.obtain();
	}

	/** The two replicas of the {@link RemoteContract}. */
	List<Replica> ofTheContract() {
		return this.ofTheContract.obtain();
	}

	/** The replica for applications with scheduled tasks. */
	Replica ofTheTasks() {
		return this.ofTheTasks.obtain();
	}

	TokenIssuer issuer() {
		return this.issuer;
	}

	private String[] credentials() {
		return Stream
			.of(TestKey.properties(ORDERS, BILLING, SHIPPING, CROWD, VIEWER, OPERATOR), this.issuer.properties(),
					new String[] { "roster.locks.max-waits-per-principal=" + MAX_WAITS,
							"roster.access.api-keys[0].applications=orders" })
			.flatMap(Stream::of)
			.toArray(String[]::new);
	}

	private Replica start(LocalEnsemble on, String... properties) {
		Replica replica = Replica.start(on.connectString(), properties);
		this.started.add(replica);
		return replica.awaitReady();
	}

	@Override
	public void close() {
		this.started.forEach(Replica::close);
		this.issuer.close();
		this.taskEnsemble.close();
		this.contractEnsemble.close();
		this.ensemble.close();
	}

	/** Passes the shared replicas to a method that has a parameter of their type. */
	static final class Resolver implements ParameterResolver {

		@Override
		public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
			return parameter.getParameter().getType() == SharedReplicas.class;
		}

		@Override
		public SharedReplicas resolveParameter(ParameterContext parameter, ExtensionContext context) {
			return context.getRoot()
				.getStore(Namespace.GLOBAL)
				.computeIfAbsent(SharedReplicas.class, (type) -> new SharedReplicas(), SharedReplicas.class);
		}

	}

}
