package io.roster.locks.spring.persistence;

import org.hibernate.Version;

/** Reports a version of Hibernate whose SPI this package cannot use. */
final class HibernateSpi {

	private HibernateSpi() {
	}

	/**
	 * Runs work that uses the SPI. The work must not include the locked method, whose own
	 * linkage errors have other causes.
	 * @throws IllegalStateException if a class or a method is missing or has changed
	 */
	static void use(Runnable work) {
		try {
			work.run();
		}
		catch (LinkageError ex) {
			throw new IllegalStateException("@WithLock cannot check loaded entities with Hibernate "
					+ Version.getVersionString() + ". Set roster.locks.entity-check.enabled=false, "
					+ "and load entities only under the lock", ex);
		}
	}

}
