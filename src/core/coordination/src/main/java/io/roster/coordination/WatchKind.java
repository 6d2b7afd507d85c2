package io.roster.coordination;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;

import org.apache.zookeeper.ZooKeeper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kinds of watches that ZooKeeper's client can have on one path. Only protected
 * methods of the client list them.
 */
enum WatchKind {

	DATA, CHILDREN, PERSISTENT, RECURSIVE;

	private static final Logger logger = LoggerFactory.getLogger(WatchKind.class);

	/**
	 * Returns whether the handle is known to have no watch of another kind on the path.
	 */
	boolean isOnlyKindAt(ZooKeeper handle, String path) {
		try {
			for (WatchKind kind : values()) {
				if (kind != this && kind.existsAt(handle, path)) {
					return false;
				}
			}
			return true;
		}
		catch (ReflectiveOperationException | RuntimeException ex) {
			logger.debug("The client does not list its watches", ex);
			return false;
		}
	}

	private boolean existsAt(ZooKeeper handle, String path) throws ReflectiveOperationException {
		for (String name : getters()) {
			Method getter = ZooKeeper.class.getDeclaredMethod(name);
			getter.setAccessible(true);
			if (((Collection<?>) getter.invoke(handle)).contains(path)) {
				return true;
			}
		}
		return false;
	}

	private List<String> getters() {
		return switch (this) {
			case DATA -> List.of("getDataWatches", "getExistWatches");
			case CHILDREN -> List.of("getChildWatches");
			case PERSISTENT -> List.of("getPersistentWatches");
			case RECURSIVE -> List.of("getPersistentRecursiveWatches");
		};
	}

}
