package io.roster.discovery.spring.registration;

import java.util.Map;

/**
 * The name under which the registry lists this application. Intended for Roster's lock
 * client, which calls it by reflection, because neither library depends on the other.
 */
public interface ListedInstance {

	/**
	 * Returns the {@code service} and the {@code endpoint}, as {@code host:port}. They
	 * are known once the server listens, even before the registration. Does not block.
	 * @return both entries, or none if the application does not register
	 */
	Map<String, String> listedAs();

}
