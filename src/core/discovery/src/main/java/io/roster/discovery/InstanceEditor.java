package io.roster.discovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import io.roster.coordination.Coordination;
import io.roster.coordination.Node;
import io.roster.coordination.thread.Tasks;
import io.roster.coordination.znode.RequestOutcome;
import io.roster.coordination.znode.Znodes;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;

/**
 * Writes an operator's changes to the znodes of instances. registry-server does not use
 * this class for a status that a Eureka client, a Consul client or a health check would
 * overwrite.
 * <p>
 * The status is stored in {@code payload.metadata.instance_status} (see
 * {@link InstanceFormat}) together with {@code instance_status_set}, which lets the
 * application recognize that an operator has set it. All other data is preserved. After a
 * concurrent write, the editor reads the znode again and retries.
 * <p>
 * This class is thread-safe and non-blocking. It must not be called on ZooKeeper's event
 * thread.
 */
public final class InstanceEditor {

	private static final int MAX_ATTEMPTS = 10;

	private final Coordination coordination;

	/**
	 * Creates an editor that uses the given connection.
	 * @param coordination the connection to ZooKeeper
	 */
	public InstanceEditor(Coordination coordination) {
		this.coordination = coordination;
	}

	/**
	 * Applies a change to the znode of an instance.
	 * @param instance the instance, as listed by a directory
	 * @param edit the change to apply
	 * @return a future that completes with the updated instance once the ensemble has
	 * committed the change. It fails with an {@link IllegalArgumentException} if the
	 * stored data is not in the format of Roster or Spring Cloud ZooKeeper or would
	 * become too large, or with a {@link KeeperException}, such as {@code NoNode} if the
	 * instance no longer exists
	 */
	public CompletableFuture<Instance> edit(Instance instance, InstanceEdit edit) {
		return edit(instance, edit, List.of());
	}

	/**
	 * Applies a change to the znode of an instance, in one transaction with other
	 * operations.
	 * @param instance the instance, as listed by a directory
	 * @param edit the change to apply
	 * @param otherOperations the operations to commit atomically with the change
	 * @return a future as for {@link #edit(Instance, InstanceEdit)}; a
	 * {@link KeeperException} contains the path of the operation that failed
	 */
	public CompletableFuture<Instance> edit(Instance instance, InstanceEdit edit, List<Op> otherOperations) {
		return Tasks.withCause(edit(Znodes.of(this.coordination), instance, edit, otherOperations, MAX_ATTEMPTS));
	}

	/**
	 * Returns what a change would make of an instance, without writing it.
	 * @param instance the instance, as listed by a directory
	 * @param edit the change to try
	 * @return a future as for {@link #edit(Instance, InstanceEdit)}
	 */
	public CompletableFuture<Instance> preview(Instance instance, InstanceEdit edit) {
		return Tasks.withCause(Znodes.of(this.coordination).read(instance.path()).thenApply((read) -> {
			byte[] editedData = InstanceFormat.edit(Objects.requireNonNullElse(read.node().data(), new byte[0]), edit);
			return instance.withData(InstanceFormat.read(editedData));
		}));
	}

	private static CompletableFuture<Instance> edit(Znodes znodes, Instance instance, InstanceEdit edit,
			List<Op> otherOperations, int remainingAttempts) {
		return znodes.read(instance.path()).thenCompose((read) -> {
			Node node = read.node();
			Stat stat = node.stat();
			boolean isRecreated = instance.czxid() >= 0 && node.czxid() != instance.czxid();
			if (stat == null || isRecreated) {
				throw new CompletionException(KeeperException.create(Code.NONODE, instance.path()));
			}
			byte[] editedData = InstanceFormat.edit(Objects.requireNonNullElse(node.data(), new byte[0]), edit);
			List<Op> operations = new ArrayList<>(otherOperations);
			operations.add(Op.setData(instance.path(), editedData, stat.getVersion()));
			return znodes.commit(operations).thenCompose((reply) -> {
				if (reply.outcome() == RequestOutcome.BAD_VERSION && remainingAttempts > 1) {
					return edit(znodes, instance, edit, otherOperations, remainingAttempts - 1);
				}
				reply.requireSuccess();
				return CompletableFuture.completedFuture(instance.withData(InstanceFormat.read(editedData)));
			});
		});
	}

}
