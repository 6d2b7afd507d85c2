package io.roster.registry.instances.registration;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.Node;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import org.jspecify.annotations.Nullable;

/**
 * Finds one registration: in the mirrors, and because absence in a mirror is never an
 * answer, in the ensemble where something is missing there.
 *
 * @param table where to look
 * @param path the znode that the registration is found by: its record or its instance
 */
record RegistrationLookup(RegistrationTable table, String path) {

	/**
	 * For how many answers of the ensemble the mirror may be behind. It stays behind for
	 * longer only if a record was copied from elsewhere, after all instances.
	 */
	private static final int ANSWERS = 100;

	/**
	 * Looks for an instance.
	 * @param table where to look
	 * @param id the name of the instance's znode
	 */
	static RegistrationLookup ofInstance(RegistrationTable table, String id) {
		return new RegistrationLookup(table, table.instances().child(id));
	}

	/**
	 * Finds the registration.
	 * @param znodes where to ask
	 * @return what stands of it, at once or on ZooKeeper's event thread; exceptionally
	 * with what else the ensemble answers
	 */
	CompletableFuture<Registration> find(Znodes znodes) {
		Registration mirrored = mirrored();
		return mirrored.isComplete() ? CompletableFuture.completedFuture(mirrored) : ask(znodes);
	}

	/** Reads the znodes of the registration from the ensemble, after all writes. */
	CompletableFuture<Registration> ask(Znodes znodes) {
		return znodes.sync()
			.thenApply(Reply::required)
			.thenCompose((synced) -> read(znodes, this.path))
			.thenCompose((node) -> RegistrationRecord.isPath(this.path)
					? addInstance(znodes, node.orElse(null), ANSWERS) : addRecord(znodes, node.orElse(null)));
	}

	/** The registration as this replica knows it. */
	Registration mirrored() {
		if (RegistrationRecord.isPath(this.path)) {
			return this.table.mirrored(this.path);
		}
		Node instance = this.table.instances().snapshot().node(this.path).orElse(null);
		String recordPath = (instance != null) ? RegistrationTable.recordPath(instance) : null;
		Node record = (recordPath != null) ? this.table.records().snapshot().node(recordPath).orElse(null) : null;
		return Registration.of(this.table.layout(), instance, recordPath, record, List.of());
	}

	/** The data of the instance names the record. */
	private CompletableFuture<Registration> addRecord(Znodes znodes, @Nullable Node instance) {
		String recordPath = (instance != null) ? RegistrationTable.recordPath(instance) : null;
		return read(znodes, recordPath).thenApply(
				(record) -> Registration.of(this.table.layout(), instance, recordPath, record.orElse(null), List.of()));
	}

	/** The mirror of the instances tells which of them has the record. */
	private CompletableFuture<Registration> addInstance(Znodes znodes, @Nullable Node record, int answers) {
		if (record != null && !this.table.isCaughtUp(record.czxid()) && answers > 0) {
			return read(znodes, this.path).thenCompose((again) -> addInstance(znodes, record, answers - 1));
		}
		Registration mirrored = this.table.withRecord(this.path, record);
		Node instance = mirrored.instanceNode();
		return (instance == null) ? CompletableFuture.completedFuture(mirrored)
				: read(znodes, instance.path()).thenApply((node) -> Registration.of(this.table.layout(),
						node.orElse(null), this.path, record, mirrored.others()));
	}

	/** Reads a znode that may not be there. Without a path, there is none. */
	static CompletableFuture<Optional<Node>> read(Znodes znodes, @Nullable String path) {
		return (path != null) ? znodes.read(path).thenApply((reply) -> reply.decided().nodes().stream().findFirst())
				: CompletableFuture.completedFuture(Optional.empty());
	}

}
