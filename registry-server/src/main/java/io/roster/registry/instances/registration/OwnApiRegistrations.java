package io.roster.registry.instances.registration;

import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;

import io.roster.coordination.Node;
import io.roster.coordination.thread.Tasks;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.InstanceFormat;
import io.roster.registry.instances.registration.Heartbeats.Registered;
import io.roster.registry.instances.registration.RegistrationWriter.Write;
import io.roster.registry.instances.registration.RegistrationWriter.Written;
import lombok.RequiredArgsConstructor;

/**
 * Delegate of {@link Registrations} that registers instances through Roster's own API.
 * Each call gets a new id, so a late deregistration of an earlier id never removes the
 * new instance.
 */
@RequiredArgsConstructor
final class OwnApiRegistrations {

	private final RegistrationTable table;

	private final RegistrationWriter writer;

	private final Heartbeats heartbeats;

	private final Clock clock;

	/**
	 * Callback that receives a record path and the future response to the client. It has
	 * the instance removed if the response fails with a timeout or a lost connection.
	 */
	private final BiConsumer<String, CompletableFuture<?>> endIfUnconfirmed;

	/**
	 * Registers an instance under a new id. The future completes once this replica sees
	 * the instance, or fails after at most ten seconds. Data that is too large is
	 * rejected immediately with an exception.
	 */
	CompletableFuture<Registered> register(ClientRegistration said, RegistrationOwner caller) {
		// Throws if the data is too large.
		InstanceFormat.write(said.service(), RegistrationKey.newRegistrationId(), this.clock.instant(), said.data());
		// The planner needs the future response, so create it before the write starts.
		CompletableFuture<CompletableFuture<Registered>> work = new CompletableFuture<>();
		CompletableFuture<Registered> answer = Tasks.bounded(work.thenCompose(Function.identity()));
		Znodes znodes = this.table.znodes();
		Write write = new Write(znodes, caller, () -> withNewId(znodes),
				(none, last) -> plan(none, said, caller, answer, last));
		work.complete(withNewId(znodes).thenCompose((none) -> this.writer.write(write, none))
			.thenCompose((written) -> registered(znodes, said, written)));
		return answer;
	}

	/**
	 * Returns an empty registration with a new id. Each attempt needs a new id, because
	 * the random number of the previous one may be taken. First waits for the mirrors to
	 * catch up with the writes of other replicas, because predecessors are looked up
	 * there.
	 */
	private CompletableFuture<Registration> withNewId(Znodes znodes) {
		String recordPath = RegistrationRecord.path(RegistrationKey.newRegistrationId());
		return znodes.sync()
			.thenApply(Reply::required)
			.thenCompose((synced) -> this.table.caughtUp())
			.thenApply((done) -> Registration.of(this.table.layout(), null, recordPath, null, List.of()));
	}

	/**
	 * Plans one attempt to create the registration, which inherits check results and
	 * operators' edits from its {@link Predecessors}. If the instance has checks and
	 * replaces no existing instance, also arranges for its removal in case the write
	 * remains unconfirmed.
	 */
	private RegistrationPlan plan(Registration none, ClientRegistration said, RegistrationOwner caller,
			CompletableFuture<?> answer, boolean isLastTry) {
		String recordPath = Objects.requireNonNull(none.recordPath());
		Predecessors predecessors = Predecessors.find(this.table, recordPath, said, caller);
		ClientRegistration next = said.withChecks(predecessors.continuing(said.checks()));
		RegistrationPlan plan = predecessors.succession(none, next, caller, this.clock.instant(), isLastTry);
		if (!said.checks().isEmpty() && !predecessors.replacesInstance()) {
			this.endIfUnconfirmed.accept(recordPath, answer);
		}
		return plan;
	}

	/**
	 * Reads the new instance back to obtain its stat, and returns it once the mirrors
	 * have caught up. Falls back to the planned znode if the read fails.
	 */
	private CompletableFuture<Registered> registered(Znodes znodes, ClientRegistration said, Written written) {
		Node planned = Objects.requireNonNull(written.plan().result().instanceNode());
		return znodes.read(written.reply().node().path())
			.thenApply((read) -> read.isDone() ? read.node() : planned)
			.thenCompose((instance) -> this.table.caughtUp()
				.thenApply((done) -> this.heartbeats.registered(instance, said.ttl(), written.sent())));
	}

}
