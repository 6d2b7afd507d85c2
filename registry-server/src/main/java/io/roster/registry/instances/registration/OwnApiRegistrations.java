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
 * Registers the instances of Roster's own API for {@link Registrations}. Each call gets a
 * new id, so a late deregistration of an earlier id never ends the new instance.
 */
@RequiredArgsConstructor
final class OwnApiRegistrations {

	private final RegistrationTable table;

	private final RegistrationWriter writer;

	private final Heartbeats heartbeats;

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
		Znodes znodes = this.table.znodes();
		Write write = new Write(znodes, caller, () -> withNewId(znodes),
				(none, last) -> plan(none, said, caller, answer, last));
		work.complete(withNewId(znodes).thenCompose((none) -> this.writer.write(write, none))
			.thenCompose((written) -> registered(znodes, said, written)));
		return answer;
	}

	/**
	 * Returns an empty registration. Each try has a new id, because the random number of
	 * the last one may be taken. The mirrors first catch up with other replicas, because
	 * they show the predecessors.
	 */
	private CompletableFuture<Registration> withNewId(Znodes znodes) {
		String recordPath = RegistrationRecord.path(RegistrationKey.newRegistrationId());
		return znodes.sync()
			.thenApply(Reply::required)
			.thenCompose((synced) -> this.table.caughtUp())
			.thenApply((done) -> Registration.of(this.table.layout(), null, recordPath, null, List.of()));
	}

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
	 * Reads the new instance for its stat. If that fails, the planned znode is enough.
	 */
	private CompletableFuture<Registered> registered(Znodes znodes, ClientRegistration said, Written written) {
		Node planned = Objects.requireNonNull(written.plan().result().instanceNode());
		return znodes.read(written.reply().node().path())
			.thenApply((read) -> read.isDone() ? read.node() : planned)
			.thenCompose((instance) -> this.table.caughtUp()
				.thenApply((done) -> this.heartbeats.registered(instance, said.ttl(), written.sent())));
	}

}
