package io.roster.discovery;

/**
 * Computes revisions, which identify the content of a list of znodes.
 * <p>
 * A revision is the sum of one hash per znode, so adding, changing or removing a znode
 * costs a single addition. Unlike the zxid of the last change, a revision is equal in all
 * processes that see the same znodes, and is not reused when a rebuilt ensemble restarts
 * its zxids from zero.
 */
public final class Revision {

	/**
	 * The revision of a list that has not been read yet. An empty list has the revision 0
	 * instead.
	 */
	public static final String UNLOADED = "-1";

	private Revision() {
	}

	/**
	 * Computes the hash of a single znode.
	 * @param path the path of the znode
	 * @param created the czxid, or any other value that identifies the znode
	 * @param modified the mzxid
	 * @param modifiedAt the mtime in milliseconds, which differs after the ensemble has
	 * been rebuilt
	 * @return a well-distributed 64-bit hash
	 */
	static long of(String path, long created, long modified, long modifiedAt) {
		return mix(mix(mix(mix(path.hashCode()) + created) + modified) + modifiedAt);
	}

	/**
	 * Formats a revision as text.
	 * @param revision the revision
	 * @return the revision as an unsigned decimal number
	 */
	public static String text(long revision) {
		return Long.toUnsignedString(revision);
	}

	/**
	 * Scrambles the bits of a value with the increment and the finalizer of SplitMix64
	 * (Steele, Lea, Flood: OOPSLA 2014).
	 */
	private static long mix(long value) {
		long mixed = value + 0x9e3779b97f4a7c15L;
		mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
		mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
		return mixed ^ (mixed >>> 31);
	}

}
