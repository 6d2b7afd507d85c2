package io.roster.registry.instances.registration;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

import io.roster.coordination.Node;
import io.roster.coordination.thread.Tasks;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.InstanceFormat;
import io.roster.registry.instances.registration.Heartbeats.Registered;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.proto.CreateRequest;

/**
 * Registers the instances of Roster's own API for {@link Registrations}. Each call gets a
 * new id, so a late deregistration of an earlier id never ends the new instance.
 */
@RequiredArgsConstructor
final class OwnApiRegistrations {

	private final RegistrationNodes nodes;

	private final RegistrationLimits limits;

	private final Heartbeats heartbeats;

	private final LongSupplier ticker;

	private final Clock clock;

	/**
	 * Takes the path of a record, and ends its instance if the client's answer is lost.
	 */
	private final BiConsumer<String, CompletableFuture<?>> endIfUnconfirmed;

	CompletableFuture<Registered> register(ClientRegistration said, RegistrationOwner caller) {
		// Throws if the data is too large.
		InstanceFormat.write(said.service(), RegistrationKey.newRegistrationId(), this.clock.instant(), said.data());
		// The work needs the answer, so the answer is made first.
		CompletableFuture<CompletableFuture<Registered>> work = new CompletableFuture<>();
		CompletableFuture<Registered> answer = Tasks.bounded(work.thenCompose(Function.identity()));
		work.complete(register(this.nodes.znodes(), said, caller, answer, Registrations.TRIES));
		return answer;
	}

	/**
	 * The mirrors first catch up with other replicas, because they show the predecessors.
	 * @param answer what the client gets
	 */
	private CompletableFuture<Registered> register(Znodes znodes, ClientRegistration said, RegistrationOwner caller,
			CompletableFuture<?> answer, int tries) {
		return znodes.sync()
			.thenApply(Reply::required)
			.thenCompose((synced) -> this.nodes.caughtUp())
			.thenCompose((done) -> create(znodes, said, caller, answer, tries));
	}

	private CompletableFuture<Registered> create(Znodes znodes, ClientRegistration said, RegistrationOwner caller,
			CompletableFuture<?> answer, int tries) {
		String id = RegistrationKey.newRegistrationId();
		String recordPath = RegistrationRecord.path(id);
		Registration none = Registration.of(this.nodes, null, recordPath, null, List.of());
		Predecessors predecessors = Predecessors.find(this.nodes, recordPath, said, caller);
		ClientRegistration next = said.withChecks(predecessors.continuing(said.checks()));
		List<Op> ops = predecessors.succession(none, next, caller, this.clock.instant(), tries == 1);
		if (!said.checks().isEmpty() && !predecessors.replacesInstance()) {
			this.endIfUnconfirmed.accept(recordPath, answer);
		}
		long sent = this.ticker.getAsLong();
		return this.limits.write(caller.name(), recordPath, none, ops, () -> this.nodes.commit(znodes, ops))
			.thenCompose((reply) -> {
				if (!reply.isDone() && tries > 1) {
					// A predecessor has changed, or the random number is taken.
					return register(znodes, said, caller, answer, tries - 1);
				}
				String path = reply.node().path();
				this.heartbeats.wrote(recordPath, sent);
				return znodes.read(path)
					.thenApply((read) -> read.isDone() ? read.node()
							: new Node(path, Node.UNKNOWN, null,
									((CreateRequest) ops.get(0).toRequestRecord()).getData()))
					.thenCompose((instance) -> this.nodes.caughtUp()
						.thenApply((done) -> this.heartbeats.registered(instance, said.ttl(), sent)));
			});
	}

}
