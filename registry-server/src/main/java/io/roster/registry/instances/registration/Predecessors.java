package io.roster.registry.instances.registration;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.roster.coordination.Node;
import io.roster.registry.instances.registration.RegistrationRecord.ClientData;
import org.apache.zookeeper.Op;

/**
 * The registrations that have the service and the address of a new one. The new
 * registration takes over what operators have said of the newest predecessor.
 * <p>
 * A client may set the status of its own instance. So a predecessor belongs to the same
 * principal or to nobody: no client can take another's instance out of service.
 *
 * @param all the predecessors, the newest first
 * @param replaced those that end with the new registration
 */
record Predecessors(List<Registration> all, List<Registration> replaced) {

	static final Predecessors NONE = new Predecessors(List.of(), List.of());

	/**
	 * Finds the predecessors in the mirrors. The new registration replaces those that
	 * have expired. An instance of Roster's own API with a check also replaces others of
	 * this kind, which would never expire. Instances with heartbeats stay, because their
	 * clients may be alive.
	 * @param table where to look
	 * @param recordPath the record of the new registration
	 * @param said what its client says
	 * @param caller who registers it
	 */
	static Predecessors find(RegistrationTable table, String recordPath, ClientRegistration said,
			RegistrationOwner caller) {
		List<Registration> all = table.at(ServiceAddress.of(said.service(), said.data().address(), said.data().port()))
			.stream()
			.filter((each) -> !recordPath.equals(each.recordPath()) && each.passesTo(caller))
			.toList();
		boolean replaces = RegistrationRecord.isOfOwnApi(recordPath) && !said.checks().isEmpty();
		return new Predecessors(all,
				all.stream().filter((each) -> each.isAway() || (replaces && isCheckedFor(caller, each))).toList());
	}

	private static boolean isCheckedFor(RegistrationOwner caller, Registration other) {
		return RegistrationRecord.isOfOwnApi(String.valueOf(other.recordPath())) && !other.checks().isEmpty()
				&& caller.owns(Objects.requireNonNull(other.record()));
	}

	/** Whether the new registration ends an instance that callers see. */
	boolean replacesInstance() {
		return this.replaced.stream().anyMatch(Registration::isComplete);
	}

	/** A check that is registered again keeps its result, so that callers stay. */
	List<HealthCheck> continuing(List<HealthCheck> checks) {
		return checks.stream()
			.map((check) -> this.replaced.stream()
				.flatMap((each) -> each.checks().stream())
				.filter((before) -> Objects.equals(before.probe(), check.probe()))
				.findFirst()
				.map(check::continuing)
				.orElse(check))
			.toList();
	}

	/**
	 * Registers the successor, and ends the replaced registrations. Fails if the newest
	 * predecessor has changed, so that an operator's change is read first.
	 * @param found what stands of the successor
	 * @param said what its client says
	 * @param caller who registers it
	 * @param now the time of day
	 * @param last whether this is the last try. Then the predecessors stay as they are,
	 * so that many registrations at one address do not refuse each other
	 * @return the plan
	 */
	RegistrationPlan succession(Registration found, ClientRegistration said, RegistrationOwner caller, Instant now,
			boolean last) {
		ClientData inherited = this.all.isEmpty() ? null : this.all.get(0).operatorData();
		RegistrationPlan plan = found.register(said, inherited, caller, now);
		if (last) {
			return plan;
		}
		List<Op> ops = new ArrayList<>();
		if (!this.all.isEmpty()) {
			// Heartbeats write the record all the time, and operators write the instance.
			Registration newest = this.all.get(0);
			Node instance = newest.instanceNode();
			Node read = (instance != null) ? instance : Objects.requireNonNull(newest.recordNode());
			ops.add(Op.check(read.path(), Registration.version(read)));
		}
		this.replaced.forEach((each) -> ops.addAll(each.deletion(Registration::version)));
		return plan.followedBy(ops);
	}

}
