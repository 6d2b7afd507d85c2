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
	 * Deletes a znode and all its descendants atomically, in one transaction. The
	 * expected version applies only to the znode itself. Makes up to five attempts if the
	 * subtree changes concurrently, and fails if it is too large for one transaction.
	 */
	CompletableFuture<Node> deleteAll(String path, int version, Author author) {
		return Tasks.withTimeout(deleteAll(Znodes.of(this.coordination), path, version, author, MAX_DELETE_ATTEMPTS));
	}

	private CompletableFuture<Node> deleteAll(Znodes znodes, String path, int version, Author author,
			int attemptsLeft) {
		List<String> tree = new ArrayList<>(List.of(path));
		AtomicInteger size = new AtomicInteger(path.length() + OPERATION_BYTES);
		return SubtreeWalk.walkBelow(znodes, path, this.threads::execute, (descendant) -> {
			size.addAndGet(descendant.length() + OPERATION_BYTES);
			return tree.add(descendant);
		}, () -> size.get() > RequestSize.MAX_BYTES).thenCompose((complete) -> {
			if (size.get() > RequestSize.MAX_BYTES) {
				throw Problem.TOO_LARGE_FOR_ZOOKEEPER
					.exception("The znodes below '%s' do not fit into one transaction; delete parts of them first."
						.formatted(path));
			}
			Collections.reverse(tree);
			List<Op> operations = new ArrayList<>();
			for (String znode : tree) {
				int expectedVersion = znode.equals(path) ? version : Znodes.ANY_VERSION;
				operations.add(Op.delete(znode, expectedVersion));
			}
			operations.add(this.changes.toOperation(ChangeLogEntry.ofZnode(Action.DELETED, path, author)));
			return znodes.commit(operations);
		}).thenCompose((reply) -> {
			// Another client has created or deleted a descendant since the listing.
			boolean changed = reply.outcome() == RequestOutcome.NOT_EMPTY || reply.outcome() == RequestOutcome.NO_NODE;
			if (changed && attemptsLeft > 1) {
				return deleteAll(znodes, path, version, author, attemptsLeft - 1);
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
