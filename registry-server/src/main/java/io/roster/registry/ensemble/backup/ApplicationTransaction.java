package io.roster.registry.ensemble.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.roster.coordination.znode.Reply;
import io.roster.registry.shared.RequestSize;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/**
 * Writes the restored values of one application, with its profiles, in one transaction.
 * If they do not fit, it writes several, and records the application as split. After a
 * refusal, it writes nothing more.
 */
@RequiredArgsConstructor
final class ApplicationTransaction {

	private final String folder;

	private final RestoreWrites writes;

	private final List<Op> operations = new ArrayList<>();

	private int bytes;

	private int commits;

	private @Nullable Reply refusal;

	void add(Op operation) throws KeeperException, InterruptedException {
		int size = RequestSize.of(List.of(operation));
		if (this.bytes + size > RequestSize.MAX_BYTES) {
			commit();
		}
		this.operations.add(operation);
		this.bytes += size;
	}

	/** Records a znode that cannot be compared, which also stops the other writes. */
	void refuse(String path, Reply reply) {
		this.writes.recordRefusal(path, RestoreWrites.describeFailure(reply));
		this.refusal = reply;
	}

	boolean isRefused() {
		return this.refusal != null;
	}

	/** Sends the operations that were added, and records their results. */
	void commit() throws KeeperException, InterruptedException {
		if (this.operations.isEmpty()) {
			return;
		}
		if (this.refusal == null) {
			Reply reply = BlockingReplies.requireReply(this.writes.commitBelowRestored(List.copyOf(this.operations)));
			this.writes.makeRoom(this.folder, this.bytes);
			if (!reply.isDone()) {
				this.refusal = reply;
			}
			else if (++this.commits == 2) {
				this.writes.recordSplit(this.folder);
			}
		}
		this.operations.forEach(this::recordResult);
		this.operations.clear();
		this.bytes = 0;
	}

	private void recordResult(Op operation) {
		String path = operation.getPath();
		if (this.refusal == null) {
			PathList done = switch (operation) {
				case Op.Create _ -> this.writes.created;
				case Op.Delete _ -> this.writes.deleted;
				default -> this.writes.changed;
			};
			this.writes.recordResult(done, path, Reply.done(List.of()));
			return;
		}
		String reason = RestoreWrites.describeFailure(this.refusal);
		String cause = Objects.requireNonNull(this.refusal.failure()).getPath();
		if (cause != null && !cause.equals(path)) {
			reason = "it is restored together with " + cause + ", where the cause is: " + reason;
		}
		this.writes.recordRefusal(path, reason);
	}

}
