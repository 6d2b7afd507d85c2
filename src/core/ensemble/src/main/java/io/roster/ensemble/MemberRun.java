package io.roster.ensemble;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import javax.security.sasl.SaslException;

import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ServerConfig;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.ZooKeeperServerMain;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.jspecify.annotations.Nullable;

/**
 * A single execution of ZooKeeper's main class, which lasts until {@link #close} is
 * called or ZooKeeper fails.
 * <p>
 * The implementations cannot affect the safety of ZooKeeper's protocol. They report the
 * start and the phases, read the state, and stop the member after a write error. They
 * change nothing that deals with epochs or elections.
 */
interface MemberRun extends AutoCloseable {

	/**
	 * Runs ZooKeeper, blocking until it is closed or fails.
	 * @throws Exception if ZooKeeper fails
	 */
	void run() throws Exception;

	/**
	 * Returns the state of a member that leads or follows.
	 * @return the state, or nothing for a standalone member and during an election
	 */
	default Optional<InQuorum> inQuorum() {
		return Optional.empty();
	}

	/**
	 * Returns whether the member is looking for a leader.
	 * @return {@code false} for a standalone member, before the start, and as soon as the
	 * member has found a leader
	 */
	default boolean isLooking() {
		return false;
	}

	@Override
	void close();

	/**
	 * The state of a member that leads or follows.
	 *
	 * @param leaderId the id of the leader
	 * @param znodes the member's live data, which must only be read
	 */
	record InQuorum(int leaderId, DataTree znodes) {
	}

	/**
	 * Runs a member of an ensemble, which counts as started once it begins to look for a
	 * leader.
	 */
	final class Peer extends QuorumPeerMain implements MemberRun {

		private final QuorumPeerConfig config;

		private final boolean hasLostData;

		private final CompletableFuture<Void> started;

		private final Consumer<IOException> onWriteError;

		private volatile @Nullable QuorumPeer startedPeer;

		/**
		 * Creates a run without starting it.
		 * @param hasLostData whether the member must copy a leader's data before it may
		 * vote
		 * @param started the future to complete when the peer has started
		 * @param onWriteError the callback for the first fatal write error
		 */
		Peer(QuorumPeerConfig config, boolean hasLostData, CompletableFuture<Void> started,
				Consumer<IOException> onWriteError) {
			this.config = config;
			this.hasLostData = hasLostData;
			this.started = started;
			this.onWriteError = onWriteError;
		}

		@Override
		public void run() throws Exception {
			runFromConfig(this.config);
		}

		@Override
		protected QuorumPeer getQuorumPeer() throws SaslException {
			Duration initLimit = Duration.ofMillis(this.config.getTickTime()).multipliedBy(this.config.getInitLimit());
			CatchUpWatch catchUp = new CatchUpWatch(this.config.getServerId(), initLimit, System::nanoTime);
			return new QuorumPeer() {
				@Override
				public void setZabState(ZabState phase) {
					super.setZabState(phase);
					catchUp.enter(phase, getPeerState() == ServerState.LEADING);
				}

				@Override
				public void setTxnFactory(FileTxnSnapLog unguarded) {
					super.setTxnFactory(openGuardedLog());
				}

				@Override
				public synchronized void start() {
					super.start();
					Peer.this.startedPeer = this;
					Peer.this.started.complete(null);
				}
			};
		}

		/**
		 * Opens a {@link GuardedTransactionLog} through {@link SharedJvm#openLog}, so
		 * that a member that has lost its data starts without a vote.
		 */
		private FileTxnSnapLog openGuardedLog() {
			try {
				return SharedJvm.openLog(this.config, this.hasLostData, this.onWriteError);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

		@Override
		public Optional<InQuorum> inQuorum() {
			QuorumPeer peer = this.startedPeer;
			if (peer == null) {
				return Optional.empty();
			}
			ZooKeeperServer server = peer.getActiveServer();
			if (server == null || !server.isRunning()) {
				return Optional.empty();
			}
			int leaderId = (int) peer.getCurrentVote().getId();
			return Optional.of(new InQuorum(leaderId, server.getZKDatabase().getDataTree()));
		}

		@Override
		public boolean isLooking() {
			QuorumPeer peer = this.startedPeer;
			return peer != null && peer.getPeerState() == QuorumPeer.ServerState.LOOKING;
		}

		/**
		 * Synchronized because a write error and a regular stop may close the run
		 * concurrently.
		 */
		@Override
		public synchronized void close() {
			super.close();
		}

	}

	/**
	 * Runs a standalone member, which counts as started once it serves clients. ZooKeeper
	 * itself terminates this run after a write error.
	 */
	final class Standalone extends ZooKeeperServerMain implements MemberRun {

		private final QuorumPeerConfig config;

		private final CompletableFuture<Void> started;

		Standalone(QuorumPeerConfig config, CompletableFuture<Void> started) {
			this.config = config;
			this.started = started;
		}

		@Override
		public void run() throws Exception {
			ServerConfig server = new ServerConfig();
			server.readFrom(this.config);
			try {
				runFromConfig(server);
			}
			catch (Exception | Error ex) {
				// The server already has threads, for which close would wait.
				shutdown();
				throw ex;
			}
		}

		@Override
		protected void serverStarted() {
			this.started.complete(null);
		}

	}

}
