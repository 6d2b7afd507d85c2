package io.roster.registry.instances.registration;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorEvent;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Subscription;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.directory.Directory;
import io.roster.ensemble.Clients;
import io.roster.registry.instances.model.ClientRegistration;
import io.roster.registry.instances.model.HealthCheck;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;

import org.springframework.util.unit.DataSize;

import static org.awaitility.Awaitility.await;

/** What one registry server has. */
public final class Replica implements AutoCloseable {

	static final RegistrationOwner ANYBODY = new RegistrationOwner(null, null, true);

	public final Coordination coordination;

	final Mirror records;

	final RegistrationTable table;

	final RegistrationLimits limits;

	public final Registrations registrations;

	public final ClientStates states;

	public final Directory directory;

	private final RegistrationExpiry expiry;

	Replica(String connectString, LongSupplier ticker) throws Exception {
		this(connectString, ticker, limits(DataSize.ofKilobytes(768), DataSize.ofMegabytes(32)));
	}

	public Replica(String connectString, LongSupplier ticker, RegistrationProperties properties) throws Exception {
		this(connectString, ticker, properties, DataSize.ofGigabytes(1));
	}

	Replica(String connectString, LongSupplier ticker, RegistrationProperties properties, DataSize heap)
			throws Exception {
		this.coordination = Coordination.connect(connectString, Clients.SESSION);
		// A path at the end of the connect string is created in the background.
		await().atMost(Duration.ofSeconds(30))
			.until(() -> this.coordination.client().checkExists().forPath("/") != null);
		Mirror instances = this.coordination.mirror("/servers", MirrorOptions.withData());
		this.records = this.coordination.mirror(RegistrationRecord.ROOT, MirrorOptions.withData());
		instances.firstSnapshot().get(30, TimeUnit.SECONDS);
		this.records.firstSnapshot().get(30, TimeUnit.SECONDS);
		this.table = new RegistrationTable(instances, this.records, () -> Znodes.inStepWith(this.records, instances));
		this.limits = new RegistrationLimits(this.table, properties, heap.toBytes());
		awaitTold(instances);
		awaitTold(this.records);
		this.registrations = new Registrations(this.table, this.limits, ticker, Clock.systemUTC());
		this.states = new ClientStates(this.records);
		this.directory = Directory.over(instances);
		this.expiry = RegistrationExpiry.startThread(this.table, this.registrations, ticker, Clock.systemUTC());
	}

	/**
	 * Subscribers are told in their order: those before know what stands by then, too.
	 */
	private static void awaitTold(Mirror mirror) throws Exception {
		CompletableFuture<MirrorEvent> told = new CompletableFuture<>();
		try (Subscription subscription = mirror.subscribe(told::complete)) {
			told.get(30, TimeUnit.SECONDS);
		}
	}

	public static RegistrationProperties limits(DataSize maxNames, DataSize maxData) {
		return new RegistrationProperties(Duration.ofSeconds(30), Duration.ofSeconds(1), Duration.ofDays(1), maxNames,
				maxData, 75);
	}

	InstanceWithTtl register(String service, Duration ttl) throws Exception {
		return register(service, ttl, List.of(), null).get(30, TimeUnit.SECONDS);
	}

	CompletableFuture<InstanceWithTtl> register(String service, Duration ttl, List<HealthCheck> checks,
			@Nullable String principal) {
		return this.registrations.register(new ClientRegistration(service, InstanceData.at("127.0.0.1", 9001), ttl,
				JsonNodeFactory.instance.objectNode(), checks), new RegistrationOwner(principal, "key", false));
	}

	InstanceWithTtl heartbeat(InstanceWithTtl registered) throws Exception {
		return this.registrations.heartbeat(registered.instance().id(), ANYBODY).get(30, TimeUnit.SECONDS);
	}

	String recordOf(InstanceWithTtl registered) throws Exception {
		byte[] data = this.coordination.client().getData().forPath(registered.instance().path());
		return RegistrationRecord.path(InstanceFormat.registrationId(data).orElseThrow());
	}

	Stat stat(String path) throws Exception {
		return this.coordination.client().checkExists().forPath(path);
	}

	boolean stands(String path) throws Exception {
		return this.coordination.client().checkExists().forPath(path) != null;
	}

	@Override
	public void close() {
		this.expiry.close();
		this.directory.close();
		this.coordination.close();
	}

}
