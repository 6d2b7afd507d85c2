package io.roster.registry.instances.registration;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
import io.roster.registry.instances.registration.RegistrationRecord.ClientData;
import io.roster.registry.instances.registration.RegistrationRecord.Former;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * One registration as it stands in ZooKeeper, and the transactions that change it. It has
 * two znodes: the instance, which the callers of the service read, and a record, which
 * only registry-server reads. Both are created in one transaction and deleted in one.
 * <p>
 * Immutable. {@link Registrations} sends the transactions.
 *
 * @param nodes where it stands
 * @param instanceNode the znode of the instance, {@code null} if it is gone
 * @param recordPath where its record stands, {@code null} for an instance that was not
 * registered over HTTP
 * @param recordNode the znode of the record, {@code null} if it is gone
 * @param record what the record says, {@code null} if it is gone
 * @param others further instances of the same record, which nobody keeps any more
 */
record Registration(RegistrationNodes nodes, @Nullable Node instanceNode, @Nullable String recordPath,
		@Nullable Node recordNode, @Nullable RegistrationRecord record, List<Node> others) {

	static Registration of(RegistrationNodes nodes, @Nullable Node instance, @Nullable String recordPath,
			@Nullable Node recordNode, List<Node> others) {
		return new Registration(nodes, instance, recordPath, recordNode,
				(recordNode != null) ? RegistrationRecord.read(recordNode.data()) : null, others);
	}

	/**
	 * Of several instances, the one that was created with the record counts, or the last.
	 */
	static Registration ofRecord(RegistrationNodes nodes, List<Node> instances, String recordPath,
			@Nullable Node recordNode) {
		Node own = (recordNode == null) ? null : instances.stream()
			.max(Comparator.comparing((Node each) -> each.czxid() == recordNode.czxid()).thenComparing(Node::czxid))
			.orElse(null);
		return of(nodes, own, recordPath, recordNode, instances.stream().filter((each) -> !each.equals(own)).toList());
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
		return (this.instanceNode != null) ? this.nodes.parse(this.instanceNode) : null;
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
		return (this.record != null) ? this.record.expired((current != null) ? data(current) : null, address()) : null;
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
	 * @return the operations; the first one is about the instance if it is new
	 */
	List<Op> register(ClientRegistration said, @Nullable ClientData inherited, RegistrationOwner caller, Instant now) {
		Instance current = instance();
		ClientData before = client();
		if (this.record != null && before != null && current != null && isJoined()
				&& current.name().equals(said.service())) {
			boolean becomesOwn = this.record.principal() == null || caller.owns(this.record);
			return change(current, before, said, becomesOwn ? caller : this.record.owner(), now);
		}
		ClientData client = (before != null) ? before.next(said, (current != null) ? data(current) : null)
				: ((inherited != null) ? inherited.next(said, null) : ClientData.of(said));
		String path = String.valueOf(this.recordPath);
		String id = RegistrationRecord.id(path);
		byte[] data = InstanceFormat.write(said.service(), id, now, client.withOperatorData(said.data()));
		List<Op> ops = new ArrayList<>(List.of(this.nodes.createInstance(said.service(), id, data)));
		// If an operator has said something meanwhile, it is read first.
		ops.addAll(deletion(Registration::version));
		boolean saysNoMore = RegistrationRecord.isOfOwnApi(path) && said.checks().isEmpty();
		ops.add(this.nodes.createRecord(path, new RegistrationRecord(said.ttl().toMillis(), caller.name(),
				caller.type(), saysNoMore ? null : client)));
		return ops;
	}

	/** Keeps a registration that stands for another TTL. */
	List<Op> renew() {
		return (this.record != null) ? List.of(writeRecord(this.record)) : List.of();
	}

	private List<Op> change(Instance current, ClientData before, ClientRegistration said, RegistrationOwner owner,
			Instant now) {
		ClientData after = before.next(said, data(current));
		Op instance = writeInstance(current, after.withOperatorData(said.data()), now);
		Op record = writeRecord(new RegistrationRecord(said.ttl().toMillis(), owner.name(), owner.type(), after));
		// Readers of both see one a moment before the other: never a failing instance
		// without a failing check.
		return (after.effectiveStatus() == InstanceStatus.UP) ? List.of(instance, record) : List.of(record, instance);
	}

	/**
	 * Changes the checks, and the status of the instance if the checks say so.
	 * @param name what the client calls the instance, for messages
	 * @param change makes the checks of those that are there
	 * @param caller who asks
	 * @param now the time of day
	 * @return the operations, none if the checks stay the same
	 */
	List<Op> changeChecks(String name, UnaryOperator<List<HealthCheck>> change, RegistrationOwner caller, Instant now) {
		Instance current = instance();
		ClientData before = client();
		if (current == null || this.record == null || before == null) {
			throw Registrations.gone(name);
		}
		caller.requireOwn(name, this.record);
		List<HealthCheck> checks = change.apply(before.checks());
		if (checks.equals(before.checks())) {
			return List.of();
		}
		InstanceData own = data(current).withStatus(InstanceStatus.UP).withMetadata(before.metadata());
		var said = new ClientRegistration(current.name(), own, this.record.ttl(), before.fields(), checks);
		return change(current, before, said, this.record.owner(), now);
	}

	/**
	 * Changes what operators say of the instance.
	 * @param name what the client calls the instance, for messages
	 * @param edit what is to be different
	 * @param caller who asks
	 * @param now the time of day
	 * @return the operations
	 */
	List<Op> edit(String name, OperatorEdit edit, RegistrationOwner caller, Instant now) {
		Instance current = instance();
		ClientData before = client();
		if (current == null || this.record == null || before == null || current.czxid() > edit.newest()) {
			throw Registrations.gone(name);
		}
		caller.requireControl(name, this.record);
		Map<String, String> metadata = ClientData.edited(data(current).metadata(), edit.metadata());
		ClientData after = edit.setsStatus() ? before.with(edit.status(), edit.text(), metadata)
				: before.with(before.override(), before.overrideText(), metadata);
		InstanceStatus status = edit.setsStatus() ? after.effectiveStatus() : current.status();
		List<Op> ops = new ArrayList<>(
				List.of(writeInstance(current, data(current).withStatus(status).withMetadata(metadata), now),
						writeRecord(new RegistrationRecord(this.record.ttlMs(), this.record.principal(),
								this.record.principalType(), after))));
		// What an operator says is true for all that callers see.
		this.others.forEach((other) -> ops.add(Op.delete(other.path(), version(other))));
		return ops;
	}

	/** Writes the instance, unless it says that already. */
	private Op writeInstance(Instance current, InstanceData data, Instant now) {
		int version = version(this.instanceNode);
		Instant since = (current.registeredAt() != null) ? current.registeredAt() : now;
		return data.equals(data(current)) ? Op.check(current.path(), version) : Op.setData(current.path(),
				InstanceFormat.write(current.name(), String.valueOf(current.registrationId()), since, data), version);
	}

	private Op writeRecord(RegistrationRecord record) {
		return Op.setData(String.valueOf(this.recordPath), record.bytes(), version(this.recordNode));
	}

	private static InstanceData data(Instance instance) {
		return new InstanceData(instance.address(), instance.port(), instance.secure(), instance.status(),
				instance.metadata());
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
	List<Op> plainDeletion(int version) {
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
	 */
	List<Op> expiry(int version) {
		String path = String.valueOf(this.recordPath);
		RegistrationRecord left = left();
		List<Op> ops = new ArrayList<>();
		ops.add((left != null) ? Op.setData(path, left.bytes(), version) : Op.delete(path, version));
		// Without client data, only the instance's version shows an operator's change.
		instanceNodes().forEach(
				(instance) -> ops.add(Op.delete(instance.path(), (client() != null) ? Znodes.ANY : version(instance))));
		return ops;
	}

	/**
	 * Ends the instance with a {@link DeregistrationMarker}, although its client has not
	 * deregistered. What operators have said stays, as after an expiry.
	 */
	List<Op> withdrawal() {
		RegistrationRecord left = left();
		if (left == null) {
			return deletion(Registration::version);
		}
		List<Op> ops = new ArrayList<>(List.of(writeRecord(left)));
		instanceNodes()
			.forEach((instance) -> ops.addAll(DeregistrationMarker.andDelete(instance.path(), version(instance))));
		return ops;
	}

	/**
	 * The record that stays when the instance is gone. Nothing stays if a successor has
	 * taken it over: an operator may have set UP there since.
	 */
	private @Nullable RegistrationRecord left() {
		RegistrationRecord left = expired();
		return (left != null && this.nodes.at(address()).stream().noneMatch(this::precedes)) ? left : null;
	}

	private boolean precedes(Registration other) {
		return this.recordNode != null && other.recordNode != null && other.record != null
				&& other.recordNode.czxid() > this.recordNode.czxid()
				&& passesTo(other.record.withFormerOwner().owner());
	}

	Stream<Node> instanceNodes() {
		return Stream.concat(Stream.ofNullable(this.instanceNode), this.others.stream());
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
