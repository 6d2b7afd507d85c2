package io.roster.discovery.registration;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.Mirror;
import io.roster.coordination.Node;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.NodeName;
import org.apache.zookeeper.CreateMode;
import org.jspecify.annotations.Nullable;

/**
 * Where one layout wants the node of a registration.
 */
sealed interface NodeLocation {

	/**
	 * The mirror that shows the node.
	 * @return a mirror with data
	 */
	Mirror mirror();

	/**
	 * The registration.
	 * @return writes its data
	 */
	InstanceWriter writer();

	/**
	 * The node's path where it is known before the node is there.
	 * @return the path, or {@code null} where the ensemble appends a number
	 */
	@Nullable String path();

	CompletableFuture<Reply> create(Znodes znodes, byte[] data);

	/** The reply is done or {@link Outcome#EXISTS} if the parent is there. */
	CompletableFuture<Reply> createParent(Znodes znodes);

	/**
	 * Finds the node that the registration has created without learning of it.
	 * @param session the session that must own it
	 * @return the node in the mirror, which has been read since, with its stat
	 */
	Optional<Node> find(long session);

	private static boolean isOwned(Node node, long session) {
		return node.stat() != null && node.stat().getEphemeralOwner() == session;
	}

	/**
	 * {@code /servers/<service><number>}.
	 *
	 * @param mirror the mirror of the root
	 * @param writer the registration
	 */
	record Sequential(Mirror mirror, InstanceWriter writer) implements NodeLocation {

		@Override
		public @Nullable String path() {
			return null;
		}

		@Override
		public CompletableFuture<Reply> create(Znodes znodes, byte[] data) {
			return znodes.create(this.mirror.child(this.writer.service()), data, ZnodeGrant.READABLE,
					CreateMode.EPHEMERAL_SEQUENTIAL);
		}

		/** Persistent, never a container: a reaped root would count from zero again. */
		@Override
		public CompletableFuture<Reply> createParent(Znodes znodes) {
			return znodes.ensure(this.mirror.root(), ZnodeGrant.SHARED);
		}

		@Override
		public Optional<Node> find(long session) {
			return this.mirror.snapshot()
				.children(this.mirror.root())
				.stream()
				.filter((node) -> isOwned(node, session))
				.filter((node) -> NodeName.parse(node.name()).service().equals(this.writer.service()))
				.filter((node) -> this.writer.wrote(node.data()))
				.findFirst();
		}

		@Override
		public String toString() {
			return "below " + this.mirror.root();
		}

	}

	/**
	 * {@code /services/<service>/<id>}, as Curator's {@code ServiceDiscoveryImpl} has it.
	 *
	 * @param mirror the mirror of the root
	 * @param writer the registration
	 */
	record Curator(Mirror mirror, InstanceWriter writer) implements NodeLocation {

		@Override
		public String path() {
			return parent() + "/" + this.writer.registrationId();
		}

		private String parent() {
			return this.mirror.child(this.writer.service());
		}

		@Override
		public CompletableFuture<Reply> create(Znodes znodes, byte[] data) {
			return znodes.create(path(), data, ZnodeGrant.READABLE, CreateMode.EPHEMERAL);
		}

		/** The service's node is a container, as Curator makes it. */
		@Override
		public CompletableFuture<Reply> createParent(Znodes znodes) {
			List<CompletableFuture<Reply>> root = List.of(znodes.ensure(this.mirror.root(), ZnodeGrant.SHARED));
			return znodes.create(parent(), new byte[0], ZnodeGrant.SHARED, CreateMode.CONTAINER)
				.thenApply((made) -> made.becauseOf(root));
		}

		@Override
		public Optional<Node> find(long session) {
			return this.mirror.snapshot().node(path()).filter((node) -> isOwned(node, session));
		}

		@Override
		public String toString() {
			return "as " + path();
		}

	}

}
