package io.roster.registry.config;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.Snapshot;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.registry.shared.changes.Author;
import io.roster.registry.shared.changes.Change;
import io.roster.registry.shared.changes.ChangeLog;
import io.roster.registry.shared.problem.Problem;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to make edits, all or none. For each edit it has the value, the records of
 * the version and of the change log, and a record of the value before, if another program
 * has written that.
 */
final class Transaction {

	/** ZooKeeper's default for jute.maxbuffer, less what a request has besides. */
	private static final int MAX_REQUEST = 0xfffff - 1024;

	/** What a chroot may add to each path. */
	private static final int CHROOT = 64;

	private final ConfigTree tree;

	private final ChangeLog changes;

	private final Znodes znodes;

	private final Author author;

	private final Snapshot snapshot;

	private final ValueOperations values;

	private final Map<String, Map<String, PropertyNodes>> stored = new HashMap<>();

	private final Map<String, ZnodeGrant> parents = new HashMap<>();

	private final List<Op> records = new ArrayList<>();

	/** Fails if a condition does not hold, or if there is no property to delete. */
	Transaction(ConfigTree tree, ChangeLog changes, Znodes znodes, Author author, List<Edit> edits) {
		this.tree = tree;
		this.changes = changes;
		this.znodes = znodes;
		this.author = author;
		this.snapshot = tree.loaded();
		this.values = new ValueOperations(this.snapshot, znodes);
		edits.forEach(this::add);
	}

	private void add(Edit edit) {
		PropertyKey key = edit.key();
		String context = this.tree.pathOf(key.application());
		PropertyNodes before = this.stored.computeIfAbsent(context, (path) -> PropertyNodes.below(this.snapshot, path))
			.get(key.key());
		require(edit, (before != null) ? before.version() : null);
		String path = (before != null) ? before.node().path() : context + "/" + key.znodeName();
		if (edit.value() != null) {
			this.values.write(path, edit.value());
		}
		if (before != null) {
			before.twins().forEach((twin) -> this.values.clear(twin, context));
			if (edit.value() == null) {
				this.values.clear(before.node(), context);
			}
		}
		this.parents.put(context, ZnodeGrant.READABLE);
		addRecords(edit, path, before);
	}

	private static void require(Edit edit, @Nullable String version) {
		if (!edit.condition().holds(version)) {
			throw Problem.CONFIG_CHANGED.exception(
					edit.key() + ((version != null) ? " has version " + version + " by now." : " is not there."));
		}
		if (edit.value() == null && version == null) {
			throw Problem.NO_SUCH_PROPERTY.exception(edit.key() + " is not there.");
		}
	}

	private void addRecords(Edit edit, String path, @Nullable PropertyNodes before) {
		PropertyKey key = edit.key();
		String folder = ConfigTree.recordsOf(key);
		this.parents.put(folder.substring(0, folder.lastIndexOf('/')), ZnodeGrant.READABLE);
		if (this.tree.records().node(folder).isEmpty()) {
			this.records.add(this.znodes.creation(folder, new byte[0], ZnodeGrant.READABLE, CreateMode.PERSISTENT));
		}
		if (before != null && !this.tree.isRecorded(key, before.version())) {
			this.records.add(new ConfigRecord(null, null, before.value(), before.version(), before.written())
				.creation(key, this.znodes));
		}
		this.records.add(this.changes.toOperation(Change.ofProperty(path, key.application(), key.key(),
				(before != null) ? before.value() : null, edit.value(), this.author)));
		this.records.add(new ConfigRecord(this.author.by(), this.author.reason(), edit.value(), null, null)
			.creation(key, this.znodes));
	}

	/** The last znode of the reply is a record of the new version. */
	CompletableFuture<Reply> commit() {
		return this.znodes.commit(operations(), this.parents);
	}

	/** Fails if they are too large: ZooKeeper would close the connection. */
	List<Op> operations() {
		List<Op> operations = new ArrayList<>(this.values.operations());
		operations.addAll(this.records);
		int size = size(operations);
		if (size > MAX_REQUEST) {
			throw Problem.TOO_LARGE_FOR_ZOOKEEPER.exception(
					"With their history, the changes have %d KB, and one transaction takes %d KB. Make several smaller steps."
						.formatted(size / 1024, MAX_REQUEST / 1024));
		}
		return operations;
	}

	private static int size(List<Op> operations) {
		try (DataOutputStream counter = new DataOutputStream(OutputStream.nullOutputStream())) {
			new MultiOperationRecord(operations).serialize(new BinaryOutputArchive(counter), "request");
			return counter.size() + CHROOT * operations.size();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
