/**
 * Support for Spring Boot's SSL bundles, shared by all of Roster's clients and servers.
 * Picks up updated files, provided that the key matches the certificate. Begin with
 * {@code FollowedBundle}.
 * <p>
 * The lock client also uses this package on Spring Boot 3.5. Code that is specific to
 * ZooKeeper or HTTP does not belong here.
 */
@NullMarked
package io.roster.ssl;

import org.jspecify.annotations.NullMarked;
