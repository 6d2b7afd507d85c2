package io.roster.registry.instances.registration;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.roster.coordination.MemoryConnection;
import io.roster.coordination.MemoryEnsemble;
import io.roster.coordination.Node;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.InstanceStatus;
import io.roster.http.problem.ProblemException;
import io.roster.registry.instances.model.ClientRegistration;
import io.roster.registry.instances.model.RegistrationKey;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A random history of clients that register with three replicas, of an operator, and of
 * somebody who deletes znodes by hand. Replicas lag and lose their connections, clients
 * pause, repeat their calls at other replicas, and change their names.
 */
final class RegistrationHistory {

	private static final int STEPS = 300;

	private static final Duration TTL = Duration.ofSeconds(30);

	/** After a heartbeat, at least so much of the TTL is left. */
	private static final long SURE = TTL.toNanos() * 6 / 10;

	private final Random random;

	private final MemoryEnsemble ensemble = new MemoryEnsemble();

	private final List<SimulatedReplica> replicas;

	private final List<Client> clients;

	/** What has happened, for whoever looks for the reason of a failure. */
	private final @Nullable List<String> story;

	private long now = 1;

	RegistrationHistory(long seed, @Nullable List<String> story) {
		this.story = story;
		this.random = new Random(seed);
		Clock clock = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
		this.replicas = IntStream.range(0, 3)
			.mapToObj((i) -> new SimulatedReplica(this.ensemble, () -> this.now, clock))
			.toList();
		this.clients = IntStream.range(0, 2).mapToObj((i) -> new Client("client-" + i)).toList();
	}

	void play() {
		for (int i = 0; i < STEPS; i++) {
			step();
			this.clients.forEach(Client::check);
		}
		settle();
		this.clients.forEach(Client::checkAtTheEnd);
	}

	private void step() {
		SimulatedReplica replica = anyReplica();
		MemoryConnection connection = replica.connection;
		switch (this.random.nextInt(20)) {
			case 0 -> {
				tell("replica %d loses its connection", this.replicas.indexOf(replica));
				connection.disconnect();
			}
			case 1, 2 -> {
				if (!connection.isConnected()) {
					tell("replica %d connects", this.replicas.indexOf(replica));
					connection.reconnect(this.random.nextBoolean());
				}
			}
			case 3, 4 -> pass(TTL.toNanos() / 8);
			case 5, 6 -> this.clients.get(this.random.nextInt(this.clients.size())).act();
			case 7 -> this.clients.get(this.random.nextInt(this.clients.size())).operate();
			case 8 -> deleteByHand();
			case 9, 10, 11 -> connection.passAll();
			default -> {
				if (this.random.nextBoolean() ? !connection.passRequest() : !connection.passAnswer()) {
					connection.passAll();
				}
			}
		}
	}

	private void tell(String format, Object... values) {
		if (this.story != null) {
			this.story
				.add("%5.1f s, zxid %d: ".formatted(this.now / 1e9, this.ensemble.zxid()) + format.formatted(values));
		}
	}

	private SimulatedReplica anyReplica() {
		return this.replicas.get(this.random.nextInt(this.replicas.size()));
	}

	/** Time passes, and each replica looks at what has expired. */
	private void pass(long nanos) {
		this.now += nanos;
		this.replicas.forEach((replica) -> replica.expiry.tick());
	}

	private void deleteByHand() {
		List<String> paths = new ArrayList<>(this.ensemble.paths(SimulatedReplica.INSTANCES));
		paths.addAll(this.ensemble.paths(RegistrationRecord.ROOT));
		if (!paths.isEmpty() && this.random.nextInt(4) == 0) {
			String path = paths.get(this.random.nextInt(paths.size()));
			tell("somebody deletes %s", path);
			this.clients.forEach((client) -> client.disturbed(path));
			MemoryConnection operators = new MemoryConnection(this.ensemble, false);
			operators.znodes().commit(List.of(Op.delete(path, -1)));
			operators.disconnect();
		}
	}

	/** All replicas are there, and live clients go on with their heartbeats. */
	private void settle() {
		for (int i = 0; i < 20; i++) {
			for (SimulatedReplica replica : this.replicas) {
				if (!replica.connection.isConnected()) {
					replica.connection.reconnect(false);
				}
			}
			passAll();
			this.clients.forEach(Client::goOn);
			passAll();
			for (int tick = 0; tick < 4; tick++) {
				pass(TimeUnit.SECONDS.toNanos(1) + 1);
				passAll();
			}
		}
	}

	private void passAll() {
		for (int i = 0; i < 3; i++) {
			this.replicas.forEach((replica) -> replica.connection.passAll());
		}
	}

	/** A client, and what it may rely on. */
	private final class Client {

		private final RegistrationKey key;

		private final String record;

		private String service = "bikes";

		/** Whether it wants to be registered. */
		private boolean isLive = true;

		private @Nullable CompletableFuture<?> call;

		/** Calls that it has given up, and whose effect may come late. */
		private final List<CompletableFuture<?>> late = new ArrayList<>();

		/** When it sent the last call that has succeeded. */
		private @Nullable Long sureSince;

		/**
		 * When somebody has deleted a znode by hand. A replica may see that a little
		 * later.
		 */
		private long disturbed = -TTL.toNanos() - 1;

		/** What the operator has said last, if that is known for sure. */
		private @Nullable InstanceStatus word = InstanceStatus.UP;

		private @Nullable CompletableFuture<?> operation;

		/** Its instances as they stood after a transaction. */
		private List<Node> instances = List.of();

		private long readAt;

		Client(String id) {
			this.key = new RegistrationKey("eureka", "", id);
			this.record = RegistrationRecord.path(this.key.registrationId());
		}

		void act() {
			if (this.call != null && !this.call.isDone()) {
				if (RegistrationHistory.this.random.nextInt(3) > 0) {
					return;
				}
				this.late.add(this.call);
			}
			this.late.removeIf(CompletableFuture::isDone);
			switch (RegistrationHistory.this.random.nextInt(12)) {
				case 0 -> deregister();
				case 1 -> this.service = this.service.equals("bikes") ? "cars" : "bikes";
				case 2, 3, 4 -> register();
				default -> heartbeat();
			}
		}

		void goOn() {
			if (this.isLive) {
				heartbeat();
			}
		}

		private void register() {
			tell("%s registers %s", this.key.id(), this.service);
			this.isLive = true;
			long sent = RegistrationHistory.this.now;
			this.call = anyReplica().registrations
				.register(this.key,
						new ClientRegistration(this.service, InstanceData.at("127.0.0.1", 9001), TTL,
								JsonNodeFactory.instance.objectNode()),
						Replica.ANYBODY)
				.thenRun(() -> succeeded(sent));
		}

		private void heartbeat() {
			if (!this.isLive) {
				return;
			}
			tell("%s sends a heartbeat", this.key.id());
			long sent = RegistrationHistory.this.now;
			this.call = anyReplica().registrations.heartbeat(this.key, (fields) -> true, Replica.ANYBODY)
				.whenComplete((done, failure) -> {
					if (failure == null) {
						succeeded(sent);
					}
					else if (failure instanceof ProblemException && this.isLive) {
						register();
					}
				});
		}

		private void succeeded(long sent) {
			tell("%s is told that it is registered, which it asked at %.1f s", this.key.id(), sent / 1e9);
			// A late call may still take it away.
			boolean isSure = this.isLive && this.late.isEmpty() && sent - this.disturbed > TTL.toNanos();
			this.sureSince = isSure ? sent : null;
		}

		private void deregister() {
			tell("%s deregisters", this.key.id());
			this.isLive = false;
			this.word = null;
			// A replica that lags may still take a heartbeat for it.
			this.disturbed = RegistrationHistory.this.now;
			this.sureSince = null;
			this.call = anyReplica().registrations.deregister(this.key, Replica.ANYBODY)
				.whenComplete((done, failure) -> {
					// It may have come after what the operator has said since.
					this.word = null;
					this.disturbed = RegistrationHistory.this.now;
				});
		}

		/** The operator takes the instance out of service, or back. */
		void operate() {
			if (this.operation != null && !this.operation.isDone()) {
				return;
			}
			InstanceStatus status = RegistrationHistory.this.random.nextBoolean() ? InstanceStatus.OUT_OF_SERVICE
					: null;
			tell("the operator says %s of %s", (status != null) ? status : InstanceStatus.UP, this.key.id());
			this.word = null;
			long sent = RegistrationHistory.this.now;
			this.operation = anyReplica().registrations.overrideStatus(this.key, status, RegistrationOwner.SERVER)
				.thenRun(() -> this.word = (this.isLive && this.late.isEmpty() && this.disturbed < sent)
						? ((status != null) ? status : InstanceStatus.UP) : null);
		}

		void disturbed(String path) {
			if (path.equals(this.record)) {
				// The operator's word stands there.
				this.word = null;
			}
			this.disturbed = RegistrationHistory.this.now;
			this.sureSince = null;
		}

		private List<Node> instances() {
			MemoryEnsemble all = RegistrationHistory.this.ensemble;
			if (all.zxid() != this.readAt) {
				this.readAt = all.zxid();
				this.instances = all.paths(SimulatedReplica.INSTANCES)
					.stream()
					.map(all::node)
					.filter((node) -> node != null && this.record.equals(RegistrationTable.recordPath(node)))
					.toList();
			}
			return this.instances;
		}

		private InstanceStatus status(Node node) {
			return InstanceFormat.read(Objects.requireNonNull(node.data())).status();
		}

		void check() {
			List<Node> instances = instances();
			if (this.sureSince != null && RegistrationHistory.this.now - this.sureSince < SURE) {
				assertThat(instances)
					.as("a registration was lost, there are " + RegistrationHistory.this.ensemble.paths("/"))
					.isNotEmpty();
			}
			if (this.word == InstanceStatus.OUT_OF_SERVICE) {
				assertThat(instances).as("the operator's word was lost")
					.allMatch((node) -> status(node) == InstanceStatus.OUT_OF_SERVICE);
			}
		}

		void checkAtTheEnd() {
			assertThat(instances()).as("instances of " + this.key).hasSize(this.isLive ? 1 : 0);
			check();
			if (this.word == InstanceStatus.UP) {
				assertThat(instances()).allMatch((node) -> status(node) == InstanceStatus.UP);
			}
		}

	}

}
