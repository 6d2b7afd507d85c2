package io.roster.discovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import io.roster.coordination.Coordination;
import io.roster.coordination.Node;
import io.roster.coordination.thread.Tasks;
import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Znodes;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;

/**
 * Writes what an operator says into the znodes of instances. If a client of Eureka or
 * Consul, or a check, writes the status of an instance again, registry-server does not
 * use this class for the status.
 * <p>
 * The status goes into {@code payload.metadata.instance_status}, see
 * {@link InstanceFormat}, together with {@code instance_status_set}: by that, an
 * application recognizes the status of an operator. All other data stays. If somebody
 * else writes at the same time, the editor reads the znode again. Thread-safe, and does
 * not block. Do not call it on ZooKeeper's event thread.
 */
public final class InstanceEditor {

	/** How often somebody else may be first with a write. */
	private static final int TRIES = 10;

	private final Coordination coordination;

	/**
	 * Writes over a connection.
	 * @param coordination the connection
	 */
	public InstanceEditor(Coordination coordination) {
		this.coordination = coordination;
	}

	/**
	 * Changes an instance.
	 * @param instance the instance, as a directory shows it
	 * @param edit what is to be different
	 * @return the instance as it stands then, when the ensemble has committed it;
	 * exceptionally with an {@link IllegalArgumentException} if its data is not what
	 * Roster or Spring Cloud ZooKeeper write, or would become too large, and with a
	 * {@link KeeperException}, such as {@code NoNode} when the instance is gone
	 */
	public CompletableFuture<Instance> edit(Instance instance, InstanceEdit edit) {
		return edit(instance, edit, List.of());
	}

	/**
	 * Changes an instance, in one transaction with something else.
	 * @param instance the instance, as a directory shows it
	 * @param edit what is to be different
	 * @param otherOperations further operations: all are done, or none
	 * @return as {@link #edit(Instance, InstanceEdit)}; the {@link KeeperException} has
	 * the path of the operation that failed
	 */
	public CompletableFuture<Instance> edit(Instance instance, InstanceEdit edit, List<Op> otherOperations) {
		return Tasks.withCause(edit(Znodes.of(this.coordination), instance, edit, otherOperations, TRIES));
	}

	private static CompletableFuture<Instance> edit(Znodes znodes, Instance instance, InstanceEdit edit,
			List<Op> otherOperations, int tries) {
		return znodes.read(instance.path()).thenCompose((read) -> {
			Node node = read.node();
			Stat stat = node.stat();
			if (stat == null || (instance.czxid() >= 0 && node.czxid() != instance.czxid())) {
				throw new CompletionException(KeeperException.create(Code.NONODE, instance.path()));
			}
			byte[] after = InstanceFormat.edit(Objects.requireNonNullElse(node.data(), new byte[0]), edit);
			List<Op> all = new ArrayList<>(otherOperations);
			all.add(Op.setData(instance.path(), after, stat.getVersion()));
			return znodes.commit(all).thenCompose((reply) -> {
				if (reply.outcome() == Outcome.BAD_VERSION && tries > 1) {
					return edit(znodes, instance, edit, otherOperations, tries - 1);
				}
				reply.required();
				return CompletableFuture.completedFuture(instance.withData(InstanceFormat.read(after)));
			});
		});
	}

}
