package io.roster.coordination;

import org.apache.zookeeper.common.PathUtils;

/** Parts of absolute znode paths. */
final class Paths {

	private Paths() {
	}

	static String parent(String path) {
		int slash = path.lastIndexOf('/');
		return (slash > 0) ? path.substring(0, slash) : "/";
	}

	static String name(String path) {
		return path.substring(path.lastIndexOf('/') + 1);
	}

	/** A path as the ensemble has it, of a client that sees the chroot as its root. */
	static String under(String chroot, String path) {
		return (path.equals("/") && !chroot.isEmpty()) ? chroot : chroot + path;
	}

	static boolean isBelow(String root, String path) {
		return path.startsWith(root.equals("/") ? root : root + '/') && path.length() > root.length();
	}

	/** The name directly below a root on the way to a path below that. */
	static String first(String root, String path) {
		int start = root.equals("/") ? 1 : root.length() + 1;
		int end = path.indexOf('/', start);
		return (end < 0) ? path.substring(start) : path.substring(start, end);
	}

	/** Whether a znode may have this name. */
	static boolean isName(String name) {
		try {
			PathUtils.validatePath("/" + name);
			return !name.isEmpty() && name.indexOf('/') < 0;
		}
		catch (IllegalArgumentException ex) {
			// Anybody may ask for anything.
			return false;
		}
	}

	static String child(String parent, String name) {
		return parent.equals("/") ? parent + name : parent + '/' + name;
	}

}
