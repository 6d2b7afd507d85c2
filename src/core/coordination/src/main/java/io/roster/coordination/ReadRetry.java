package io.roster.coordination;

import java.time.Duration;
import java.util.function.LongSupplier;

import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When a mirror that could not read its subtree may try again. Logs the reason once, and
 * not at each attempt. Guarded by the mirror's lock, but for {@link #refusal()}.
 */
final class ReadRetry {

	private static final Logger logger = LoggerFactory.getLogger(SubtreeMirror.class);

	/** More than that, and what was learned of the sizes is not the cure. */
	private static final int QUICK_ATTEMPTS = 20;

	private static final Duration FIRST_PAUSE = Duration.ofMillis(500);

	private static final int MOST_DOUBLINGS = 7;

	/** A refusal ends when somebody corrects an ACL, and waits for this. */
	private static final int MOST_DOUBLINGS_OF_A_REFUSAL = 4;

	private final String root;

	private final ZnodeAccess access;

	private final LongSupplier ticker;

	private volatile @Nullable String refusal;

	private boolean oldDataLogged;

	private boolean missingLogged;

	private int failures;

	private int pauses;

	/** The earliest time of the next attempt, on the ticker. */
	private long dueAt;

	ReadRetry(String root, ZnodeAccess access, LongSupplier ticker) {
		this.root = root;
		this.access = access;
		this.ticker = ticker;
		this.dueAt = ticker.getAsLong();
	}

	boolean mayTryAgain() {
		return this.ticker.getAsLong() - this.dueAt >= 0;
	}

	/** As {@link Mirror#refusal()}. */
	@Nullable String refusal() {
		return this.refusal;
	}

	/** The subtree has been read. */
	void succeeded() {
		this.failures = 0;
		this.pauses = 0;
		this.dueAt = this.ticker.getAsLong();
		if (this.refusal != null) {
			logger.info("{} may be read now", this.root);
			this.refusal = null;
		}
	}

	/**
	 * The connection was lost during the read. The next attempt follows the next
	 * connection at once, for as long as smaller reads may be the cure.
	 */
	void connectionLost() {
		this.failures++;
		if (this.failures > QUICK_ATTEMPTS) {
			pause(MOST_DOUBLINGS);
		}
	}

	/** The ensemble answered with an error. */
	void failed(Code code) {
		this.failures++;
		if (code == Code.NOAUTH) {
			refused();
		}
		else if (pause(MOST_DOUBLINGS)) {
			logger.warn("{} cannot be mirrored: the ensemble answers {}. Trying again until it can", this.root, code);
		}
	}

	private void refused() {
		pause(MOST_DOUBLINGS_OF_A_REFUSAL);
		if (this.refusal == null) {
			this.refusal = this.access.refusalOf(this.root);
			logger.warn("{}. Going on with the last good state, and trying again every few seconds", this.refusal);
		}
	}

	/** A znode is refused, and the mirror keeps what it knows of the znode. */
	void keepsOldData(Node known) {
		if (known.data() != null && !this.oldDataLogged) {
			this.oldDataLogged = true;
			logger.warn(
					"{}. This process keeps the last data that it has read, such as the status of an instance. "
							+ "Further znodes below {} that are refused are not logged",
					this.access.refusalOf(known.path()), this.root);
		}
	}

	/** A znode is refused, and the mirror has never read it. */
	void misses(String path) {
		if (!this.missingLogged) {
			this.missingLogged = true;
			logger.warn(
					"{}. This process does not see what stands there, such as an instance. Correct the ACL of the "
							+ "znode. Further znodes below {} that are refused are not logged",
					this.access.refusalOf(path), this.root);
		}
	}

	/** The next attempt would fail as well, unless somebody does something. */
	void tooManyChildren(String path, int children, int maxAnswerBytes) {
		if (pause(MOST_DOUBLINGS)) {
			logger.error("The {} children of {} cannot be listed: the answer seems to be larger than this client's "
					+ "jute.maxbuffer of {} bytes. Raise the system property jute.maxbuffer here and on the servers, "
					+ "or keep fewer nodes there. Going on when there are fewer", children, path, maxAnswerBytes);
		}
	}

	/**
	 * Each pause is twice as long as the one before.
	 * @return whether this is the first pause since the last success: the one to log
	 */
	private boolean pause(int mostDoublings) {
		this.dueAt = this.ticker.getAsLong() + (FIRST_PAUSE.toNanos() << Math.min(this.pauses, mostDoublings));
		this.pauses++;
		return this.pauses == 1;
	}

}
