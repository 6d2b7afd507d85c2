package io.roster.registry.instances.registration;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.roster.coordination.Node;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.DeregistrationMarker;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.InstanceStatus;
import io.roster.http.problem.ProblemException;
import io.roster.registry.instances.registration.RegistrationPlan.Kind;
import io.roster.registry.instances.registration.RegistrationRecord.ClientData;
import io.roster.registry.instances.registration.RegistrationRecord.Former;
import io.roster.registry.shared.problem.Problem;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * One registration as it stands in ZooKeeper, and the transactions that change it. It has
 * two znodes: the instance, which the callers of the service read, and a record, which
 * only registry-server reads. Both are created in one transaction and deleted in one.
 * <p>
 * A value, which reads neither a mirror nor ZooKeeper. Each change returns a
 * {@link RegistrationPlan}.
 *
 * @param layout the paths and the ACLs of its znodes
 * @param instanceNode the znode of the instance, {@code null} if it is gone
 * @param recordPath where its record stands, {@code null} for an instance that was not
 * registered over HTTP
 * @param recordNode the znode of the record, {@code null} if it is gone
 * @param record what the record says, {@code null} if it is gone
 * @param others further instances of the same record, which nobody keeps any more
 */
record Registration(RegistrationLayout layout, @Nullable Node instanceNode, @Nullable String recordPath,
		@Nullable Node recordNode, @Nullable RegistrationRecord record, List<Node> others) {

	static Registration of(RegistrationLayout layout, @Nullable Node instance, @Nullable String recordPath,
			@Nullable Node recordNode, List<Node> others) {
		return new Registration(layout, instance, recordPath, recordNode,
				(recordNode != null) ? RegistrationRecord.read(recordNode.data()) : null, others);
	}

	/**
	 * Of several instances, the one that was created with the record counts, or the last.
	 */
	static Registration ofRecord(RegistrationLayout layout, List<Node> instances, String recordPath,
			@Nullable Node recordNode) {
		Node own = (recordNode == null) ? null : instances.stream()
			.max(Comparator.comparing((Node each) -> each.czxid() == recordNode.czxid()).thenComparing(Node::czxid))
			.orElse(null);
		return of(layout, own, recordPath, recordNode, instances.stream().filter((each) -> !each.equals(own)).toList());
	}

	/** Whether the instance and its record stand. */
	boolean isComplete() {
		return this.instanceNode != null && this.record != null;
	}

	/**
	 * Whether the instance was created with the record, and not copied from elsewhere.
	 */
	boolean isJoined() {
		return this.instanceNode != null && this.recordNode != null
				&& this.instanceNode.czxid() == this.recordNode.czxid();
	}

	@Nullable Instance instance() {
		return (this.instanceNode != null) ? this.layout.parse(this.instanceNode) : null;
	}

	@Nullable ClientData client() {
		return (this.record != null) ? this.record.client() : null;
	}

	List<HealthCheck> checks() {
		ClientData client = client();
		return (client != null) ? client.checks() : List.of();
	}

	/** Whether the instance has expired, and only what operators have said is left. */
	boolean isAway() {
		ClientData client = client();
		return client != null && client.isAway();
	}

	/** Where the instance stands, or stood before its expiry. */
	@Nullable ServiceAddress address() {
		Instance current = instance();
		if (current != null) {
			return ServiceAddress.of(current.name(), current.address(), current.port());
		}
		Former former = (this.record != null) ? this.record.former() : null;
		return (former != null) ? former.address() : null;
	}

	/** Whether this is one of the {@link Predecessors} of what a caller registers. */
	boolean passesTo(RegistrationOwner caller) {
		RegistrationRecord owned = (this.record != null) ? this.record.withFormerOwner() : null;
		return owned != null && (owned.principal() == null || caller.owns(owned));
	}

	/** What operators have said, for a successor; {@code null} for nothing. */
	@Nullable ClientData operatorData() {
		RegistrationRecord left = isAway() ? this.record : expired();
		return (left != null) ? left.client() : null;
	}

	private @Nullable RegistrationRecord expired() {
		Instance current = instance();
		return (this.record != null) ? this.record.expired((current != null) ? current.data() : null, address()) : null;
	}

	/** The version for a change that nobody else's write may precede. */
	static int version(@Nullable Node node) {
		Stat stat = (node != null) ? node.stat() : null;
		return (stat != null) ? stat.getVersion() : Znodes.ANY;
	}

	/**
	 * Registers the instance, or changes it in its place if it is there. What operators
	 * have said stays.
	 * @param said what the client says
	 * @param inherited what operators have said of the {@link Predecessors}. It counts if
	 * there is no record yet
	 * @param caller who registers it
	 * @param now the time of day
	 * @return the plan
	 */
	RegistrationPlan register(ClientRegistration said, @Nullable ClientData inherited, RegistrationOwner caller,
			Instant now) {
		Instance current = instance();
		ClientData before = client();
		if (this.record != null && before != null && current != null && isJoined()
				&& current.name().equals(said.service())) {
			boolean becomesOwn = this.record.principal() == null || caller.owns(this.record);
			return change(current, before, said, becomesOwn ? caller : this.record.owner(), now);
		}
		ClientData client = (before != null) ? before.next(said, (current != null) ? current.data() : null)
				: ((inherited != null) ? inherited.next(said, null) : ClientData.of(said));
		String path = String.valueOf(this.recordPath);
		String id = RegistrationRecord.id(path);
		byte[] data = InstanceFormat.write(said.service(), id, now, client.withOperatorData(said.data()));
		Op creation = this.layout.createInstance(said.service(), id, data);
		List<Op> ops = new ArrayList<>(List.of(creation));
		// If an operator has said something meanwhile, it is read first.
		ops.addAll(deletion(Registration::version));
		boolean saysNoMore = RegistrationRecord.isOfOwnApi(path) && said.checks().isEmpty();
		Registration result = with(planned(creation.getPath(), data),
				new RegistrationRecord(said.ttl().toMillis(), caller.name(), caller.type(), saysNoMore ? null : client),
				List.of());
		ops.add(this.layout.createRecord(path, bytes(result.recordNode)));
		return new RegistrationPlan(Kind.CHANGE, ops, result);
	}

	/** Keeps a registration that stands for another TTL. */
	RegistrationPlan renew() {
		if (this.record == null) {
			return unchanged();
		}
		Registration result = with(this.instanceNode, this.record, this.others);
		return new RegistrationPlan(Kind.CHANGE, List.of(writeRecord(result)), result);
	}

	/** Writes the same bytes into the record again, provided that the instance exists. */
	RegistrationPlan heartbeat(String name, RegistrationOwner caller) {
		if (this.instanceNode != null && this.recordPath == null) {
			throw foreign(name);
		}
		if (this.instanceNode == null || this.record == null) {
			throw gone(name);
		}
		caller.requireOwn(name, this.record);
		List<Op> ops = List.of(Op.check(this.instanceNode.path(), Znodes.ANY), writeRecord(this));
		return new RegistrationPlan(Kind.HEARTBEAT, ops, this);
	}

	private RegistrationPlan unchanged() {
		return new RegistrationPlan(Kind.CHANGE, List.of(), this);
	}

	private RegistrationPlan change(Instance current, ClientData before, ClientRegistration said,
			RegistrationOwner owner, Instant now) {
		ClientData after = before.next(said, current.data());
		Registration result = with(instanceWith(current, after.withOperatorData(said.data()), now),
				Objects.requireNonNull(this.record).with(said.ttl(), owner, after), this.others);
		Op instance = writeInstance(result);
		Op record = writeRecord(result);
		// Readers of both see one a moment before the other: never a failing instance
		// without a failing check.
		List<Op> ops = (after.effectiveStatus() == InstanceStatus.UP) ? List.of(instance, record)
				: List.of(record, instance);
		return new RegistrationPlan(Kind.CHANGE, ops, result);
	}

	/**
	 * Changes the checks, and the status of the instance if the checks say so.
	 * @param name what the client calls the instance, for messages
	 * @param change makes the checks of those that are there
	 * @param caller who asks
	 * @param now the time of day
	 * @return the plan, without operations if the checks stay the same
	 */
	RegistrationPlan changeChecks(String name, UnaryOperator<List<HealthCheck>> change, RegistrationOwner caller,
			Instant now) {
		Instance current = instance();
		ClientData before = client();
		if (current == null || this.record == null || before == null) {
			throw gone(name);
		}
		caller.requireOwn(name, this.record);
		List<HealthCheck> checks = change.apply(before.checks());
		if (checks.equals(before.checks())) {
			return unchanged();
		}
		InstanceData own = current.data().withStatus(InstanceStatus.UP).withMetadata(before.metadata());
		var said = new ClientRegistration(current.name(), own, this.record.ttl(), before.fields(), checks);
		return change(current, before, said, this.record.owner(), now);
	}

	/**
	 * Changes what operators say of the instance.
	 * @param name what the client calls the instance, for messages
	 * @param edit what is to be different
	 * @param caller who asks
	 * @param now the time of day
	 * @return the plan
	 */
	RegistrationPlan edit(String name, OperatorEdit edit, RegistrationOwner caller, Instant now) {
		Instance current = instance();
		ClientData before = client();
		if (current == null || this.record == null || before == null || current.czxid() > edit.newest()) {
			throw gone(name);
		}
		caller.requireControl(name, this.record);
		Map<String, String> metadata = ClientData.edited(current.data().metadata(), edit.metadata());
		ClientData after = edit.setsStatus() ? before.with(edit.status(), edit.text(), metadata)
				: before.with(before.override(), before.overrideText(), metadata);
		InstanceStatus status = edit.setsStatus() ? after.effectiveStatus() : current.status();
		Registration result = with(instanceWith(current, current.data().withStatus(status).withMetadata(metadata), now),
				this.record.with(this.record.ttl(), this.record.owner(), after), List.of());
		List<Op> ops = new ArrayList<>(List.of(writeInstance(result), writeRecord(result)));
		// What an operator says is true for all that callers see.
		this.others.forEach((other) -> ops.add(Op.delete(other.path(), version(other))));
		return new RegistrationPlan(Kind.CHANGE, ops, result);
	}

	/** Returns the result of a plan. A znode that the plan deletes is {@code null}. */
	private Registration with(@Nullable Node instance, @Nullable RegistrationRecord record, List<Node> others) {
		Node node = (record != null) ? planned(String.valueOf(this.recordPath), record.bytes()) : null;
		return new Registration(this.layout, instance, this.recordPath, node, record, others);
	}

	/** Returns the znode of the instance with this data: the same znode if it has it. */
	private Node instanceWith(Instance current, InstanceData data, Instant now) {
		if (data.equals(current.data())) {
			return Objects.requireNonNull(this.instanceNode);
		}
		Instant since = (current.registeredAt() != null) ? current.registeredAt() : now;
		return planned(current.path(),
				InstanceFormat.write(current.name(), String.valueOf(current.registrationId()), since, data));
	}

	private static Node planned(String path, byte[] data) {
		return new Node(path, Node.UNKNOWN, null, data);
	}

	/** Writes the instance, or only checks its version if it stays the same. */
	private Op writeInstance(Registration result) {
		Node next = Objects.requireNonNull(result.instanceNode);
		if (next.equals(this.instanceNode)) {
			return Op.check(next.path(), version(this.instanceNode));
		}
		return Op.setData(next.path(), bytes(next), version(this.instanceNode));
	}

	private Op writeRecord(Registration result) {
		return Op.setData(String.valueOf(this.recordPath), bytes(result.recordNode), version(this.recordNode));
	}

	private static byte[] bytes(@Nullable Node node) {
		return Objects.requireNonNull(Objects.requireNonNull(node).data());
	}

	/** Ends the registration on request, together with what operators have said. */
	RegistrationPlan deregister(String name, RegistrationOwner caller) {
		if (this.instanceNode == null) {
			return discard(caller);
		}
		caller.requireControl(name, this.record);
		if (this.recordPath == null) {
			throw foreign(name);
		}
		return new RegistrationPlan(Kind.END, deletion((node) -> Znodes.ANY), plainDeletion(Znodes.ANY), ended(null));
	}

	/**
	 * Deletes what operators have said of an expired instance, if its former owner or an
	 * operator asks. For others, the instance is just not there.
	 */
	private RegistrationPlan discard(RegistrationOwner caller) {
		if (this.record == null || !isAway() || !caller.controls(this.record.withFormerOwner())) {
			return unchanged();
		}
		return new RegistrationPlan(Kind.DISCARD, deletion(Registration::version), ended(null));
	}

	private Registration ended(@Nullable RegistrationRecord left) {
		return with(null, left, List.of());
	}

	/**
	 * Deletes the record and, with a {@link DeregistrationMarker}, the instance.
	 * @param version tells which version of a znode is meant
	 */
	List<Op> deletion(ToIntFunction<Node> version) {
		List<Op> ops = new ArrayList<>();
		if (this.recordNode != null) {
			ops.add(Op.delete(this.recordNode.path(), version.applyAsInt(this.recordNode)));
		}
		instanceNodes().forEach((instance) -> ops
			.addAll(DeregistrationMarker.andDelete(instance.path(), version.applyAsInt(instance))));
		return ops;
	}

	/** Ends the registration without a write, which a full quota would refuse. */
	private List<Op> plainDeletion(int version) {
		List<Op> ops = new ArrayList<>();
		if (this.recordNode != null) {
			ops.add(Op.delete(this.recordNode.path(), version));
		}
		instanceNodes().forEach((instance) -> ops.add(Op.delete(instance.path(), Znodes.ANY)));
		return ops;
	}

	/**
	 * Ends the registration because its time has passed. What operators have said stays
	 * in the record, until the client registers the instance again.
	 * @param version the version of the record that has expired
	 * @param neighbours the registrations at the same address
	 */
	RegistrationPlan expire(int version, List<Registration> neighbours) {
		String path = String.valueOf(this.recordPath);
		Registration result = ended(left(neighbours));
		List<Op> ops = new ArrayList<>();
		ops.add((result.record != null) ? Op.setData(path, bytes(result.recordNode), version)
				: Op.delete(path, version));
		// Without client data, only the instance's version shows an operator's change.
		instanceNodes().forEach(
				(instance) -> ops.add(Op.delete(instance.path(), (client() != null) ? Znodes.ANY : version(instance))));
		return new RegistrationPlan(Kind.END, ops, plainDeletion(version), result);
	}

	/**
	 * Ends the instance with a {@link DeregistrationMarker}, although its client has not
	 * deregistered. What operators have said stays, as after an expiry.
	 * @param neighbours the registrations at the same address
	 */
	RegistrationPlan withdraw(List<Registration> neighbours) {
		if (this.instanceNode == null) {
			return unchanged();
		}
		Registration result = ended(left(neighbours));
		if (result.record == null) {
			return new RegistrationPlan(Kind.END, deletion(Registration::version), plainDeletion(Znodes.ANY), result);
		}
		List<Op> ops = new ArrayList<>(List.of(writeRecord(result)));
		instanceNodes()
			.forEach((instance) -> ops.addAll(DeregistrationMarker.andDelete(instance.path(), version(instance))));
		return new RegistrationPlan(Kind.END, ops, plainDeletion(Znodes.ANY), result);
	}

	/**
	 * The record that stays when the instance is gone. Nothing stays if a successor has
	 * taken it over: an operator may have set UP there since.
	 */
	private @Nullable RegistrationRecord left(List<Registration> neighbours) {
		RegistrationRecord left = expired();
		return (left != null && neighbours.stream().noneMatch(this::precedes)) ? left : null;
	}

	private boolean precedes(Registration other) {
		return this.recordNode != null && other.recordNode != null && other.record != null
				&& other.recordNode.czxid() > this.recordNode.czxid()
				&& passesTo(other.record.withFormerOwner().owner());
	}

	Stream<Node> instanceNodes() {
		return Stream.concat(Stream.ofNullable(this.instanceNode), this.others.stream());
	}

	private static ProblemException foreign(String id) {
		return Problem.FOREIGN_INSTANCE.exception("Instance '" + id + "' was not registered over REST.");
	}

	static ProblemException gone(String id) {
		return Problem.INSTANCE_GONE.exception("There is no registration '" + id + "'.");
	}

	/**
	 * What an operator changes about an instance.
	 *
	 * @param setsStatus whether the status changes
	 * @param status the status above the client's own; {@code null} so that the client's
	 * own counts again. UP ends when the client's own status changes
	 * @param text the word of the client's protocol for the status, {@code null} for the
	 * usual one
	 * @param metadata entries to be set, and with the value {@code null} removed
	 * @param newest the newest instance that is meant, by the transaction that created
	 * it: the client may have registered another one since
	 */
	record OperatorEdit(boolean setsStatus, @Nullable InstanceStatus status, @Nullable String text,
			Map<String, @Nullable String> metadata, long newest) {
	}

}
