package io.roster.coordination;

import java.time.Duration;
import java.util.function.LongSupplier;

import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a mirror may retry after failing to read its subtree, and logs the reason
 * once rather than on every attempt. Guarded by the mirror's lock, except for
 * {@link #refusal()}.
 */
final class ReadRetry {

	private static final Logger logger = LoggerFactory.getLogger(SubtreeMirror.class);

	/**
	 * The number of retries without a delay after a lost connection. Beyond this number,
	 * better size estimates are unlikely to help.
	 */
	private static final int QUICK_ATTEMPTS = 20;

	private static final Duration FIRST_PAUSE = Duration.ofMillis(500);

	private static final int MAX_DOUBLINGS = 7;

	/**
	 * The lower backoff limit for denied access, because an operator who has corrected an
	 * ACL waits for the next attempt.
	 */
	private static final int MAX_DOUBLINGS_AFTER_REFUSAL = 4;

	/**
	 * The higher backoff limit for a list of unknown size, because each attempt may break
	 * the connection of the whole process.
	 */
	private static final int MAX_DOUBLINGS_WITHOUT_MEASUREMENT = 10;

	private final String root;

	private final ZnodeAccess access;

	private final LongSupplier ticker;

	private volatile @Nullable String refusal;

	private boolean oldDataLogged;

	private boolean missingLogged;

	private boolean longListLogged;

	private boolean unknownSizeLogged;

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

	/**
	 * Returns whether the delay before the next attempt, if any, has elapsed.
	 */
	boolean mayTryAgain() {
		return this.ticker.getAsLong() - this.dueAt >= 0;
	}

	/**
	 * Returns why access to the root is denied, or {@code null} if it is not.
	 * @see Mirror#refusal()
	 */
	@Nullable String refusal() {
		return this.refusal;
	}

	/**
	 * Resets the backoff after the subtree has been read. If access had been denied,
	 * clears the refusal and logs the recovery.
	 */
	void recordSuccess() {
		this.failures = 0;
		this.pauses = 0;
		this.longListLogged = false;
		this.unknownSizeLogged = false;
		this.dueAt = this.ticker.getAsLong();
		if (this.refusal != null) {
			logger.info("{} may be read now", this.root);
			this.refusal = null;
		}
	}

	/**
	 * Records that the connection was lost during a read. Up to {@link #QUICK_ATTEMPTS}
	 * failures since the last success, including error responses, this adds no delay,
	 * because smaller reads may solve the problem. Later retries are delayed, unless a
	 * delay is already pending. Nothing is logged in either case.
	 */
	void recordConnectionLoss() {
		this.failures++;
		if (this.failures > QUICK_ATTEMPTS && mayTryAgain()) {
			backOff(MAX_DOUBLINGS);
		}
	}

	/**
	 * Records an error response and delays the next attempt. {@code NOAUTH} is recorded
	 * as a {@link #refusal()}, with a lower limit for the delay. Any other error is
	 * logged only if it causes the first delay since the last success.
	 */
	void recordFailure(Code code) {
		this.failures++;
		if (code == Code.NOAUTH) {
			recordRefusal();
		}
		else if (backOff(MAX_DOUBLINGS)) {
			logger.warn("{} cannot be mirrored: the ensemble answers {}. Trying again until it can", this.root, code);
		}
	}

	private void recordRefusal() {
		backOff(MAX_DOUBLINGS_AFTER_REFUSAL);
		if (this.refusal == null) {
			this.refusal = this.access.refusalOf(this.root);
			logger.warn("{}. Going on with the last good state, and trying again every few seconds", this.refusal);
		}
	}

	/**
	 * Logs a warning, once per mirror, that access to a znode is denied and its last
	 * known data is kept. Does nothing for a node without data.
	 */
	void warnOfOldData(Node known) {
		if (known.data() != null && !this.oldDataLogged) {
			this.oldDataLogged = true;
			logger.warn(
					"{}. This process keeps the last data that it has read, such as the status of an instance. "
							+ "Further znodes below {} that are refused are not logged",
					this.access.refusalOf(known.path()), this.root);
		}
	}

	/**
	 * Logs a warning, once per mirror, that access is denied to a znode that has never
	 * been read.
	 */
	void warnOfUnreadableNode(String path) {
		if (!this.missingLogged) {
			this.missingLogged = true;
			logger.warn(
					"{}. This process cannot see what is stored there, such as an instance. Correct the ACL of the "
							+ "znode. Further znodes below {} that are refused are not logged",
					this.access.refusalOf(path), this.root);
		}
	}

	/**
	 * Delays the next attempt because a node has too many children to list. Logs an error
	 * once until the next success. Without intervention, the next attempt would fail as
	 * well.
	 */
	void recordTooManyChildren(String path, int children, int maxAnswerBytes) {
		backOff(MAX_DOUBLINGS);
		if (!this.longListLogged) {
			this.longListLogged = true;
			logger.error("The {} children of {} cannot be listed: the answer seems to be larger than this client's "
					+ "jute.maxbuffer of {} bytes. Raise the system property jute.maxbuffer here and on the servers, "
					+ "or keep fewer nodes there. Going on when there are fewer", children, path, maxAnswerBytes);
		}
	}

	/**
	 * Delays the next attempt because the connection of a {@link ListMeasurement} broke,
	 * too.
	 */
	void recordLostMeasurement(String path, int children) {
		backOff(MAX_DOUBLINGS);
		warnOfUnknownSize(path, children);
	}

	/**
	 * Records that a list of unknown size is about to be requested, and delays the next
	 * attempt in case this one breaks the connection.
	 */
	void recordUnmeasuredListing(String path, int children) {
		backOff(MAX_DOUBLINGS_WITHOUT_MEASUREMENT);
		warnOfUnknownSize(path, children);
	}

	private void warnOfUnknownSize(String path, int children) {
		if (!this.unknownSizeLogged) {
			this.unknownSizeLogged = true;
			logger.warn("The connection broke repeatedly while the {} children of {} were being listed. Trying again, "
					+ "with growing pauses. If this goes on although the network is sound, raise the system property "
					+ "jute.maxbuffer here and on the servers, or keep fewer nodes there", children, path);
		}
	}

	/**
	 * Returns whether this is the first delay since the last success, so that a caller
	 * logs the cause only once.
	 */
	private boolean backOff(int maxDoublings) {
		long pauseNanos = FIRST_PAUSE.toNanos() << Math.min(this.pauses, maxDoublings);
		this.dueAt = this.ticker.getAsLong() + pauseNanos;
		this.pauses++;
		return this.pauses == 1;
	}

}
