package io.roster.registry.ensemble.znode;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.roster.coordination.Coordination;
import io.roster.coordination.Node;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.thread.Tasks;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.RequestOutcome;
import io.roster.coordination.znode.SubtreeWalk;
import io.roster.coordination.znode.Znodes;
import io.roster.http.stream.WriterThreads;
import io.roster.registry.shared.RequestSize;
import io.roster.registry.shared.changes.Author;
import io.roster.registry.shared.changes.ChangeLog;
import io.roster.registry.shared.changes.ChangeLogEntry;
import io.roster.registry.shared.changes.ChangeLogEntry.Action;
import io.roster.registry.shared.problem.Problem;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Non-blocking znode operations that use this server's ZooKeeper session. Each change is
 * recorded in the change log, and an expected version of {@link Znodes#ANY_VERSION} makes
 * it unconditional. A returned future fails with a {@link KeeperException} if ZooKeeper
 * rejects the request, or with a {@code TimeoutException} if there is no reply within ten
 * seconds.
 */
@Component
@RequiredArgsConstructor
class ZnodeRequests {

	private static final int MAX_DELETE_ATTEMPTS = 5;

	/**
	 * The size of one operation in a transaction in bytes, excluding its path.
	 */
	private static final int OPERATION_BYTES = 32;

	private final Coordination coordination;

	private final WriterThreads threads;

	private final ChangeLog changes;

	/**
	 * Reads the data, stat and children of a znode after the connected member has caught
	 * up with the leader. A client whose change has been acknowledged therefore sees that
	 * change on any replica of this server.
	 * @param base64 whether to use Base64 even if the data is valid UTF-8
	 */
	CompletableFuture<ZnodeView> read(String path, boolean base64) {
		Znodes znodes = Znodes.of(this.coordination);
		CompletableFuture<Reply> caughtUp = znodes.sync();
		// Convert the bytes to text immediately, so that only one form stays in memory.
		CompletableFuture<ZnodeView> read = znodes.read(path).thenApply((reply) -> {
			byte[] bytes = reply.node().data();
			ZnodeData data = (base64 && bytes != null) ? ZnodeData.inBase64(bytes) : ZnodeData.of(bytes);
			return new ZnodeView(path, data.data(), data.encoding(),
					StatView.of(Objects.requireNonNull(reply.node().stat())), List.of(), null);
		});
		return Tasks.withTimeout(znodes.list(path).thenCombine(read, (listed, view) -> {
			caughtUp.join().requireSuccess();
			return view.withChildren(listed.requireSuccess().nodes().stream().map(Node::name).toList());
		}));
	}

	/**
	 * Creates a znode that applications may write. The future completes with the actual
	 * path, including any sequence number. Throws immediately if the data is too large
	 * for one request.
	 */
	CompletableFuture<String> create(String path, byte[] data, CreateMode mode, Author author) {
		checkRequestSize(path, data, author);
		return commit(Op.create(path, data, this.coordination.access().acl(ZnodeGrant.SHARED), mode),
				ChangeLogEntry.ofZnode(Action.CREATED, path, author))
			.thenApply(Node::path);
	}

	/**
	 * Overwrites the data of a znode that has the expected version, and completes with
	 * its new stat. Throws immediately if the data is too large for one request.
	 */
	CompletableFuture<StatView> write(String path, byte[] data, int version, Author author) {
		checkRequestSize(path, data, author);
		return commit(Op.setData(path, data, version), ChangeLogEntry.ofZnode(Action.CHANGED, path, author))
			.thenApply((node) -> StatView.of(Objects.requireNonNull(node.stat())));
	}

	/**
	 * Deletes a znode that has the expected version and no children.
	 */
	CompletableFuture<Node> delete(String path, int version, Author author) {
		return commit(Op.delete(path, version), ChangeLogEntry.ofZnode(Action.DELETED, path, author));
	}

	private CompletableFuture<Node> commit(Op operation, ChangeLogEntry change) {
		return Tasks.withTimeout(Znodes.of(this.coordination)
			.commit(List.of(operation, this.changes.toOperation(change)))
			.thenApply(Reply::node));
	}

	/**
	 * Fails if the znode at the path is not the one that the given transaction created. A
	 * version cannot tell, because it begins at 0 again. ZooKeeper's transactions check
	 * only versions, so this is a request of its own, just before the change.
	 */
	CompletableFuture<?> requireCreatedBy(String path, long czxid) {
		Znodes znodes = Znodes.of(this.coordination);
		return Tasks.withTimeout(znodes.sync().thenCombine(znodes.read(path), (caughtUp, read) -> {
			caughtUp.requireSuccess();
			if (read.node().czxid() != czxid) {
				throw Problem.STALE_VERSION.exception("'%s' was deleted and created again.".formatted(path));
			}
			return path;
		}));
	}

	/**
	 * Describes the znodes that {@link #deleteAll} would delete below the given one.
	 */
	CompletableFuture<SubtreeView> readSubtree(String path) {
		return Tasks.withTimeout(listDescendants(Znodes.of(this.coordination), path).thenApplyAsync(SubtreeView::of,
				this.threads::execute));
	}

	/**
	 * Lists parents before their children, and fails if one transaction cannot delete all
	 * of them.
	 */
	private CompletableFuture<List<String>> listDescendants(Znodes znodes, String path) {
		List<String> descendants = new ArrayList<>();
		AtomicInteger size = new AtomicInteger(path.length() + OPERATION_BYTES);
		CompletableFuture<Reply> caughtUp = znodes.sync();
		return SubtreeWalk.walkBelow(znodes, path, this.threads::execute, (descendant) -> {
			size.addAndGet(descendant.length() + OPERATION_BYTES);
			return descendants.add(descendant);
		}, () -> size.get() > RequestSize.MAX_BYTES).thenCombine(caughtUp, (complete, synced) -> {
			synced.requireSuccess();
			if (size.get() > RequestSize.MAX_BYTES) {
				throw Problem.TOO_LARGE_FOR_ZOOKEEPER
					.exception("The znodes below '%s' do not fit into one transaction; delete parts of them first."
						.formatted(path));
			}
			return descendants;
		});
	}

	/**
	 * Deletes a znode and all its descendants atomically, in one transaction. The
	 * expected version applies only to the znode itself. Makes up to five attempts if the
	 * subtree changes concurrently, and fails if it is too large for one transaction.
	 * @param fingerprint what {@link #readSubtree} must return, or {@code null} to delete
	 * any descendants
	 */
	CompletableFuture<Node> deleteAll(String path, int version, @Nullable String fingerprint, Author author) {
		return Tasks.withTimeout(
				deleteAll(Znodes.of(this.coordination), path, version, fingerprint, author, MAX_DELETE_ATTEMPTS));
	}

	private CompletableFuture<Node> deleteAll(Znodes znodes, String path, int version, @Nullable String fingerprint,
			Author author, int attemptsLeft) {
		return listDescendants(znodes, path).thenCompose((descendants) -> {
			if (fingerprint != null && !fingerprint.equals(SubtreeView.of(descendants).fingerprint())) {
				throw Problem.STALE_VERSION.exception("Znodes below '%s' were created or deleted. It has %d now."
					.formatted(path, descendants.size()));
			}
			List<Op> operations = new ArrayList<>(List.of(Op.delete(path, version)));
			descendants.forEach((descendant) -> operations.add(Op.delete(descendant, Znodes.ANY_VERSION)));
			Collections.reverse(operations);
			operations.add(this.changes.toOperation(ChangeLogEntry.ofZnode(Action.DELETED, path, author)));
			return znodes.commit(operations);
		}).thenCompose((reply) -> {
			// Another client has created or deleted a descendant since the listing.
			boolean changed = reply.outcome() == RequestOutcome.NOT_EMPTY || reply.outcome() == RequestOutcome.NO_NODE;
			if (changed && attemptsLeft > 1) {
				return deleteAll(znodes, path, version, fingerprint, author, attemptsLeft - 1);
			}
			return CompletableFuture.completedFuture(reply.node());
		});
	}

	private static void checkRequestSize(String path, byte[] data, Author author) {
		// The change log record repeats the path and adds the author.
		String texts = path + path + author.by() + author.reason();
		int room = RequestSize.MAX_BYTES - texts.getBytes(StandardCharsets.UTF_8).length;
		if (data.length > room) {
			throw Problem.TOO_LARGE_FOR_ZOOKEEPER
				.exception("The data has %d bytes, and a znode has room for %d.".formatted(data.length, room));
		}
	}

}
