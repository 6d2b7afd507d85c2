package io.roster.coordination.thread;

/**
 * Finds the class loader with which the application's code must run. A thread inherits
 * the loader of its creator, and the JDK's shared threads lack the loader of an
 * executable jar or a WAR.
 */
public final class ApplicationClassLoader {

	private ApplicationClassLoader() {
	}

	/**
	 * Returns the context class loader of the current thread, or Roster's own loader if
	 * the context loader is missing or only an ancestor of it.
	 * @return the class loader
	 */
	@SuppressWarnings("ReferenceEquality") // the same class loader
	public static ClassLoader find() {
		ClassLoader own = ApplicationClassLoader.class.getClassLoader();
		ClassLoader context = Thread.currentThread().getContextClassLoader();
		for (ClassLoader ancestor = own; ancestor != null; ancestor = ancestor.getParent()) {
			if (ancestor == context) {
				return own;
			}
		}
		return (context != null) ? context : own;
	}

}
