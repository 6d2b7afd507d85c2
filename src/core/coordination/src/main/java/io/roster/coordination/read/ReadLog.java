package io.roster.coordination.read;

import java.util.function.UnaryOperator;

import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why a mirror cannot read its subtree or a part of it, once rather than on every
 * attempt. Guarded by the mirror's lock, except for {@link #refusal()}.
 */
public final class ReadLog {

	/** Users set the level of all these messages through the name of the mirror. */
	static final String LOGGER_NAME = "io.roster.coordination.SubtreeMirror";

	private static final Logger logger = LoggerFactory.getLogger(LOGGER_NAME);

	private final String root;

	private final UnaryOperator<String> refusalOf;

	private volatile @Nullable String refusal;

	private boolean oldDataLogged;

	private boolean missingLogged;

	private boolean longListLogged;

	private boolean unknownSizeLogged;

	/**
	 * Creates the log of one mirror.
	 * @param root the root of the mirror
	 * @param refusalOf describes why access to a path is denied
	 */
	public ReadLog(String root, UnaryOperator<String> refusalOf) {
		this.root = root;
		this.refusalOf = refusalOf;
	}

	/**
	 * Returns why access to the root is denied, or {@code null} if it is not.
	 */
	public @Nullable String refusal() {
		return this.refusal;
	}

	/**
	 * Records that the subtree has been read. If access had been denied, clears the
	 * refusal and logs the recovery.
	 */
	public void recordSuccess() {
		this.longListLogged = false;
		this.unknownSizeLogged = false;
		if (this.refusal != null) {
			logger.info("{} may be read now", this.root);
			this.refusal = null;
		}
	}

	/**
	 * Records that access to the root is denied, and logs it once until the next success.
	 */
	public void recordRefusal() {
		if (this.refusal == null) {
			this.refusal = this.refusalOf.apply(this.root);
			logger.warn("{}. Going on with the last good state, and trying again every few seconds", this.refusal);
		}
	}

	public void warnOfError(Code code) {
		logger.warn("{} cannot be mirrored: the ensemble answers {}. Trying again until it can", this.root, code);
	}

	/**
	 * Logs a warning, once per mirror, that access to a znode is denied and its last
	 * known data is kept.
	 */
	public void warnOfOldData(String path) {
		if (!this.oldDataLogged) {
			this.oldDataLogged = true;
			logger.warn(
					"{}. This process keeps the last data that it has read, such as the status of an instance. "
							+ "Further znodes below {} that are refused are not logged",
					this.refusalOf.apply(path), this.root);
		}
	}

	/**
	 * Logs a warning, once per mirror, that access is denied to a znode that has never
	 * been read.
	 */
	public void warnOfUnreadableNode(String path) {
		if (!this.missingLogged) {
			this.missingLogged = true;
			logger.warn(
					"{}. This process cannot see what is stored there, such as an instance. Correct the ACL of the "
							+ "znode. Further znodes below {} that are refused are not logged",
					this.refusalOf.apply(path), this.root);
		}
	}

	void reportTooManyChildren(String path, int children, int maxResponseBytes) {
		if (!this.longListLogged) {
			this.longListLogged = true;
			logger.error("The {} children of {} cannot be listed: the answer seems to be larger than this client's "
					+ "jute.maxbuffer of {} bytes. Raise the system property jute.maxbuffer here and on the servers, "
					+ "or keep fewer nodes there. Going on when there are fewer", children, path, maxResponseBytes);
		}
	}

	void warnOfUnknownSize(String path, int children) {
		if (!this.unknownSizeLogged) {
			this.unknownSizeLogged = true;
			logger.warn("The connection broke repeatedly while the {} children of {} were being listed. Trying again, "
					+ "with growing pauses. If this goes on although the network is sound, raise the system property "
					+ "jute.maxbuffer here and on the servers, or keep fewer nodes there", children, path);
		}
	}

}
