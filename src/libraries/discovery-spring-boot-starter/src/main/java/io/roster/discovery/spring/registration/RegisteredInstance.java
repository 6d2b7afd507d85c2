package io.roster.discovery.spring.registration;

import java.util.Optional;

/**
 * The registration of this application in ZooKeeper. Every application with Roster's
 * discovery has a bean of this type, even if the application does not register itself.
 */
public interface RegisteredInstance {

	/**
	 * Returns the id of this application's instance, for example
	 * {@code bikesvc0000000010}. Does not block.
	 * <p>
	 * The id changes when the ZooKeeper session expires. So do not store the id: call
	 * this method for each use. While ZooKeeper is unreachable, the method returns the
	 * last id.
	 * @return the id, or empty if the application is not registered
	 */
	Optional<String> id();

}
