package io.roster.lockservice.tasks;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.RequestOutcome;
import io.roster.coordination.znode.Znodes;
import io.roster.locks.LocksUnavailableException;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * A mirror of znodes about tasks, and the transactions that change them. A transaction is
 * planned from the mirror, and planned again if another replica was faster. Methods that
 * write block, and fail with a {@link LocksUnavailableException}. Thread-safe.
 */
final class ZnodeTree implements AutoCloseable {

	private static final int MAX_DATA_BYTES = 16 * 1024;

	private static final int MAX_ATTEMPTS = 10;

	private static final int REPLY_TIMEOUT_SECONDS = 10;

	private final Mirror mirror;

	private final List<String> folders;

	/**
	 * Opens the mirror.
	 * @param folders the znodes that are created before the first transaction
	 */
	ZnodeTree(Coordination coordination, String root, List<String> folders) {
		this.mirror = coordination.mirror(root, MirrorOptions.withDataUpTo(MAX_DATA_BYTES));
		this.folders = folders;
	}

	/** Returns the JSON content of a znode, or empty if it has other data. */
	static <T> Optional<T> parse(Node node, Class<T> type) {
		try {
			byte[] data = node.data();
			return (data != null) ? Optional.ofNullable(JsonMapper.shared().readValue(data, type)) : Optional.empty();
		}
		catch (JacksonException _) {
			return Optional.empty();
		}
	}

	static Op create(Znodes znodes, String path, Object content, CreateMode mode) {
		return znodes.createOp(path, JsonMapper.shared().writeValueAsBytes(content), ZnodeGrant.PRIVATE, mode);
	}

	/** Returns an update that fails if the znode has changed since it was read. */
	static Op update(Node node, Object content) {
		return Op.setData(node.path(), JsonMapper.shared().writeValueAsBytes(content), versionOf(node));
	}

	/**
	 * Returns an update that only raises the version of a znode, unless it has changed.
	 */
	static Op touch(Node node) {
		return Op.setData(node.path(), node.data(), versionOf(node));
	}

	/** Returns a deletion that fails if the znode has changed since it was read. */
	static Op delete(Node node) {
		return Op.delete(node.path(), versionOf(node));
	}

	private static int versionOf(Node node) {
		return Objects.requireNonNull(node.stat()).getVersion();
	}

	Snapshot snapshot() {
		return this.mirror.snapshot();
	}

	<T> Optional<T> read(String path, Class<T> type) {
		return snapshot().node(path).flatMap((node) -> parse(node, type));
	}

	/** Adds a listener for all changes, which must not block. */
	void onChange(Runnable listener) {
		var _ = this.mirror.subscribe((_) -> listener.run());
	}

	/** Returns whether the ensemble denies access to these znodes. */
	boolean isRefused() {
		return this.mirror.refusal() != null;
	}

	/** Fails unless the znodes have been read. They stay readable during an outage. */
	void requireLoaded() {
		if (!snapshot().loaded()) {
			throw unavailable("the tasks have not been read yet");
		}
	}

	/** Waits until the mirror has all that other replicas have written so far. */
	void sync() {
		requireDecided(await(Znodes.inStepWith(this.mirror).sync()));
		await(this.mirror.caughtUp());
	}

	/**
	 * Commits the changes of a plan, and waits until the mirror shows them.
	 * @return {@code false} if the plan had no changes
	 */
	boolean commit(BiFunction<Snapshot, Znodes, List<Op>> plan) {
		for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
			if (this.mirror.stale()) {
				throw unavailable("the ensemble cannot be reached");
			}
			Znodes znodes = Znodes.inStepWith(this.mirror);
			Snapshot snapshot = this.mirror.snapshot();
			List<Op> changes = plan.apply(snapshot, znodes);
			if (changes.isEmpty()) {
				return false;
			}
			for (String folder : this.folders) {
				if (snapshot.node(folder).isEmpty()) {
					requireDecided(await(znodes.ensure(folder, ZnodeGrant.PRIVATE)));
				}
			}
			Reply reply = await(znodes.commit(changes));
			if (reply.isDone()) {
				await(this.mirror.caughtUp());
				return true;
			}
			requireDecided(reply);
			sync();
		}
		throw unavailable("other replicas keep changing these tasks");
	}

	private void requireDecided(Reply reply) {
		if (reply.isOverQuota()) {
			throw new IllegalStateException("the ZooKeeper quota is full", reply.failure());
		}
		if (reply.outcome() == RequestOutcome.LOST) {
			throw unavailable("the connection to the ensemble was lost");
		}
		if (reply.outcome() == RequestOutcome.REFUSED) {
			throw unavailable("the ensemble refuses to write below " + this.mirror.root() + ": " + reply.failure());
		}
	}

	<T> T await(CompletableFuture<T> reply) {
		try {
			return reply.get(REPLY_TIMEOUT_SECONDS, TimeUnit.SECONDS);
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
			throw unavailable("this replica of the lock service stops");
		}
		catch (TimeoutException _) {
			throw unavailable("the ensemble did not answer in time");
		}
		catch (ExecutionException ex) {
			throw new CompletionException(ex.getCause());
		}
	}

	private LocksUnavailableException unavailable(String reason) {
		return LocksUnavailableException.because(Objects.requireNonNullElse(this.mirror.refusal(), reason));
	}

	@Override
	public void close() {
		this.mirror.close();
	}

}
