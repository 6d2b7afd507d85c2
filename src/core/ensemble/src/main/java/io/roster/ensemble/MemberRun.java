package io.roster.ensemble;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import javax.security.sasl.SaslException;

import org.apache.zookeeper.server.ServerConfig;
import org.apache.zookeeper.server.ZooKeeperServerMain;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.Leader;
import org.apache.zookeeper.server.quorum.LeaderZooKeeperServer;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.apache.zookeeper.server.quorum.Vote;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of ZooKeeper's own main class, which works until {@link #close} is called or it
 * gives up.
 */
interface MemberRun extends AutoCloseable {

	/**
	 * Works until it is closed or fails.
	 * @throws Exception what ZooKeeper gave up for
	 */
	void run() throws Exception;

	@Override
	void close();

	/** A member of an ensemble. It has started when it looks for a leader. */
	final class Peer extends QuorumPeerMain implements MemberRun {

		private static final Logger log = LoggerFactory.getLogger(MemberRun.class);

		private final QuorumPeerConfig config;

		private final CompletableFuture<Void> started;

		private final TransactionEpochs epochs;

		private long refusedEpoch;

		/** Until the member has led or followed, its data may be from an old disk. */
		private volatile boolean isColdStart = true;

		Peer(QuorumPeerConfig config, CompletableFuture<Void> started) {
			this.config = config;
			this.started = started;
			this.epochs = new TransactionEpochs(config);
		}

		@Override
		public void run() throws Exception {
			this.epochs.resetAccepted();
			runFromConfig(this.config);
		}

		@Override
		protected QuorumPeer getQuorumPeer() throws SaslException {
			return new QuorumPeer() {
				@Override
				public synchronized void start() {
					super.start();
					Peer.this.started.complete(null);
				}

				@Override
				public void setAcceptedEpoch(long epoch) throws IOException {
					Peer.this.epochs.remember(epoch);
					super.setAcceptedEpoch(epoch);
				}

				@Override
				public void setCurrentEpoch(long epoch) throws IOException {
					super.setCurrentEpoch(epoch);
					Peer.this.isColdStart = false;
				}

				@Override
				protected Leader makeLeader(FileTxnSnapLog files) throws IOException {
					long used = Peer.this.isColdStart ? Peer.this.epochs.possiblyUsed() : 0;
					return new Leader(this, new LeaderZooKeeperServer(files, this, getZkDb())) {
						@Override
						public long getEpochToPropose(long id, long accepted) throws InterruptedException, IOException {
							return super.getEpochToPropose(id, Math.max(accepted, used));
						}
					};
				}

				@Override
				public synchronized void setCurrentVote(@Nullable Vote vote) {
					if (vote != null && vote.equals(getCurrentVote())) {
						joinAgain(this, vote.getPeerEpoch());
					}
					super.setCurrentVote(vote);
				}
			};
		}

		/**
		 * The member has found the same leader again, without a new election. It refuses
		 * that leader for ever if it remembers the greater epoch of a lost ensemble. Only
		 * a member without data may forget that epoch, as if it had a new disk.
		 */
		private void joinAgain(QuorumPeer member, long leaderEpoch) {
			try {
				boolean refuses = leaderEpoch > 0 && leaderEpoch < member.getAcceptedEpoch();
				if (refuses && member.getCurrentEpoch() == 0) {
					member.setAcceptedEpoch(leaderEpoch);
				}
				else if (refuses && leaderEpoch != this.refusedEpoch) {
					this.refusedEpoch = leaderEpoch;
					log.error("This member cannot join: the leader's epoch {} is less than accepted epoch {}. "
							+ "If the other members serve, stop this one, move {} to a safe place, and start it",
							leaderEpoch, member.getAcceptedEpoch(),
							Stream.of(member.getTxnFactory().getSnapDir(), member.getTxnFactory().getDataLogDir())
								.distinct()
								.toList());
				}
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

	}

	/** A member without others. It has started when it serves. */
	final class Standalone extends ZooKeeperServerMain implements MemberRun {

		private final QuorumPeerConfig config;

		private final CompletableFuture<Void> started;

		Standalone(QuorumPeerConfig config, CompletableFuture<Void> started) {
			this.config = config;
			this.started = started;
		}

		@Override
		public void run() throws Exception {
			new TransactionEpochs(this.config).begin();
			ServerConfig server = new ServerConfig();
			server.readFrom(this.config);
			try {
				runFromConfig(server);
			}
			catch (Exception | Error ex) {
				// It has threads already, for which close would wait.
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
