package io.roster.registry.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.CommitWindow;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.shared.RequestSize;
import io.roster.registry.shared.changes.Author;
import io.roster.registry.shared.changes.ChangeLog;
import io.roster.registry.shared.changes.ChangeLogEntry;
import io.roster.registry.shared.changes.Reversal;
import io.roster.registry.shared.problem.Problem;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/**
 * A single attempt to apply edits atomically. For each edit, the transaction changes the
 * value, and creates a history record and a change log entry. If another program wrote
 * the previous value, the transaction also creates a history record for that value.
 */
final class Transaction {

	private final ConfigSnapshot config;

	private final ChangeLog changes;

	private final Znodes znodes;

	private final Author author;

	/**
	 * The mark, until an entry of the change log has it. A mark on each would cost space.
	 */
	private @Nullable Reversal reversal;

	private final @Nullable String recordedReason;

	private final OwnValues snapshot;

	private final ValueOperations values;

	/**
	 * A cache of the stored properties, by application path and property name.
	 */
	private final Map<String, Map<String, PropertyNodes>> stored = new HashMap<>();

	private final Map<String, ZnodeGrant> parents = new HashMap<>();

	private final List<Op> guards = new ArrayList<>();

	private final List<Op> records = new ArrayList<>();

	/** The bytes that the edits add to the part of the budget that cannot be trimmed. */
	private long growth;

	/**
	 * Prepares the edits against the snapshot, without writing them. Throws an exception
	 * if a precondition is not met, a property to delete does not exist, or the budget
	 * has no room.
	 */
	Transaction(ConfigSnapshot config, ConfigBudget budget, ChangeLog changes, Znodes znodes, Author author,
			@Nullable Reversal reversal, StepGuard guard, List<Edit> edits) {
		this.config = config;
		this.changes = changes;
		this.znodes = znodes;
		this.author = author;
		this.reversal = reversal;
		this.recordedReason = (reversal != null) ? reversal.mark(author.reason()) : author.reason();
		this.snapshot = config.requireLoadedValues();
		this.values = new ValueOperations(this.snapshot, znodes);
		this.guards.addAll(ListGuard.toChecks(config, edits));
		edits.forEach((edit) -> add(edit, reversal != null));
		budget.requireRoom(config, this.growth);
		this.guards.addAll(guard.toChecks(config.records()));
		for (String context : edits.stream().map((edit) -> edit.key().application()).distinct().toList()) {
			StepGuard.announceStep(config.records(), context).ifPresent(this.guards::add);
		}
	}

	private void add(Edit requested, boolean isFromHistory) {
		PropertyKey key = requested.key();
		String context = this.config.pathOf(key.application());
		if (this.snapshot.isReservedForKafka(key)) {
			throw new InvalidRequestException("application",
					"Kafka stores its own data in %s. Give Roster a chroot with own-ensemble=true, or the application another name."
						.formatted(context));
		}
		PropertyNodes before = this.stored
			.computeIfAbsent(context, (path) -> PropertyNodes.findBelow(this.snapshot, path))
			.get(key.key());
		String currentVersion = (before != null) ? before.version() : null;
		checkPrecondition(requested, currentVersion);
		String storedValue = (before != null) ? before.value() : null;
		Edit edit = isFromHistory ? requested : requested.unmasked(storedValue);
		this.growth += ConfigBudget.growthOf(key, storedValue, edit.value());
		String path = (before != null) ? before.node().path() : context + "/" + key.znodeName();
		if (edit.value() != null) {
			this.values.write(path, edit.value());
		}
		if (before != null) {
			before.duplicates().forEach((duplicate) -> this.values.clear(duplicate, context));
			if (edit.value() == null) {
				this.values.clear(before.node(), context);
			}
		}
		this.parents.put(context, ZnodeGrant.READABLE);
		addRecords(edit, path, before);
	}

	private static void checkPrecondition(Edit edit, @Nullable String version) {
		if (!edit.condition().isMetBy(version)) {
			if (version == null) {
				throw Problem.CONFIG_CHANGED.exception(edit.key() + " is not there.");
			}
			throw Problem.CONFIG_CHANGED.exception(edit.key() + " has version " + version + " by now.");
		}
		if (edit.value() == null && version == null) {
			throw Problem.NO_SUCH_PROPERTY.exception(edit.key() + " is not there.");
		}
	}

	private void addRecords(Edit edit, String path, @Nullable PropertyNodes before) {
		PropertyKey key = edit.key();
		String folder = ConfigTree.historyPathOf(key);
		this.parents.put(folder.substring(0, folder.lastIndexOf('/')), ZnodeGrant.READABLE);
		if (this.config.records().node(folder).isEmpty()) {
			this.records.add(this.znodes.createOp(folder, new byte[0], ZnodeGrant.READABLE, CreateMode.PERSISTENT));
		}
		if (before != null && !this.config.isRecorded(key, before)) {
			this.records.add(new ConfigRecord(null, null, before.value(), before.version(), before.lastModifiedMillis())
				.toCreateOperation(key, this.znodes));
		}
		String previousValue = (before != null) ? before.value() : null;
		ChangeLogEntry change = ChangeLogEntry.ofProperty(path, key.application(), key.key(), previousValue,
				edit.value(), this.author);
		this.records.add((this.reversal != null) ? this.changes.toOperation(change, this.reversal)
				: this.changes.toOperation(change));
		this.reversal = null;
		this.records.add(new ConfigRecord(this.author.by(), this.recordedReason, edit.value(), null, null)
			.toCreateOperation(key, this.znodes));
	}

	/**
	 * Sends the {@link #operations} to ZooKeeper, creating missing parent znodes. The
	 * last znode in the reply is a history record of the new version.
	 */
	CompletableFuture<Reply> commit() {
		List<Op> operations = operations();
		CompletableFuture<Reply> reply = this.znodes.commit(operations, this.parents);
		CommitWindow.makeRoom(this.znodes, ConfigTree.HISTORY_ROOT, RequestSize.of(operations));
		return reply;
	}

	/**
	 * Returns all operations of this transaction. Throws an exception if they are too
	 * large for one request, because ZooKeeper would close the connection.
	 */
	List<Op> operations() {
		List<Op> operations = new ArrayList<>(this.guards);
		operations.addAll(this.values.operations());
		operations.addAll(this.records);
		int size = RequestSize.of(operations);
		if (size > RequestSize.MAX_BYTES) {
			throw Problem.TOO_LARGE_FOR_ZOOKEEPER.exception(
					"With their history, the changes have %d KB, and one transaction takes %d KB. Make several smaller steps."
						.formatted(size / 1024, RequestSize.MAX_BYTES / 1024));
		}
		return operations;
	}

}
