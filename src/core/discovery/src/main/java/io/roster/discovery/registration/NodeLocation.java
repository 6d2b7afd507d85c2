package io.roster.discovery.registration;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.Mirror;
import io.roster.coordination.Node;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.RequestOutcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.NodeName;
import org.apache.zookeeper.CreateMode;
import org.jspecify.annotations.Nullable;

/**
 * Strategy for locating and creating the znode of a registration in one layout.
 */
sealed interface NodeLocation {

	/**
	 * Returns the mirror of the layout's root.
	 * @return a mirror that includes data
	 */
	Mirror mirror();

	/**
	 * Returns the writer that serializes the data of the registration.
	 * @return the writer
	 */
	InstanceWriter writer();

	/**
	 * Returns the path of the znode if it is known before the znode is created.
	 * @return the path, or {@code null} if ZooKeeper appends a sequence number
	 */
	@Nullable String path();

	/**
	 * Creates the ephemeral znode with the given data and a {@link ZnodeGrant#READABLE}
	 * ACL. Does not create a missing parent.
	 */
	CompletableFuture<Reply> create(Znodes znodes, byte[] data);

	/**
	 * Creates the parent of the znode. The parent exists afterwards if the reply is
	 * successful or {@link RequestOutcome#EXISTS}.
	 */
	CompletableFuture<Reply> createParent(Znodes znodes);

	/**
	 * Finds a znode that this registration created with a request whose reply was lost.
	 * The mirror must have been read again since that request.
	 * @param session the session that must own the znode
	 * @return the znode from the mirror, including its stat, or empty if there is none
	 */
	Optional<Node> findCreatedNode(long session);

	private static boolean isOwned(Node node, long session) {
		return node.stat() != null && node.stat().getEphemeralOwner() == session;
	}

	/**
	 * The location in the sequential layout: {@code /servers/<service><number>}.
	 *
	 * @param mirror the mirror of the root
	 * @param writer the writer of the registration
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

		/**
		 * Creates the root as a persistent znode. A container would be deleted when
		 * empty, which would restart the sequence numbers from zero.
		 */
		@Override
		public CompletableFuture<Reply> createParent(Znodes znodes) {
			return znodes.ensure(this.mirror.root(), ZnodeGrant.SHARED);
		}

		@Override
		public Optional<Node> findCreatedNode(long session) {
			return this.mirror.snapshot()
				.children(this.mirror.root())
				.stream()
				.filter((node) -> isOwned(node, session))
				.filter((node) -> NodeName.parse(node.name()).service().equals(this.writer.service()))
				.filter((node) -> this.writer.matchesRegistration(node.data()))
				.findFirst();
		}

		@Override
		public String toString() {
			return "below " + this.mirror.root();
		}

	}

	/**
	 * The location in the layout of Curator's {@code ServiceDiscoveryImpl}:
	 * {@code /services/<service>/<id>}.
	 *
	 * @param mirror the mirror of the root
	 * @param writer the writer of the registration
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

		/**
		 * Creates the root if necessary, and the znode of the service as a container, as
		 * Curator does. If the latter fails because the root's creation was refused, the
		 * reply contains that refusal.
		 */
		@Override
		public CompletableFuture<Reply> createParent(Znodes znodes) {
			List<CompletableFuture<Reply>> root = List.of(znodes.ensure(this.mirror.root(), ZnodeGrant.SHARED));
			return znodes.create(parent(), new byte[0], ZnodeGrant.SHARED, CreateMode.CONTAINER)
				.thenApply((reply) -> reply.orRootCause(root));
		}

		@Override
		public Optional<Node> findCreatedNode(long session) {
			return this.mirror.snapshot().node(path()).filter((node) -> isOwned(node, session));
		}

		@Override
		public String toString() {
			return "as " + path();
		}

	}

}
