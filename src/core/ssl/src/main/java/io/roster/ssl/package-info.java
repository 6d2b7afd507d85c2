/**
 * What all clients and servers of Roster need of Spring Boot's SSL bundles: the newest
 * files, if key and certificate fit together. Begin with {@code FollowedBundle}.
 * <p>
 * The lock client uses this package on Spring Boot 3.5, too. Nothing about ZooKeeper or
 * HTTP belongs here.
 */
@NullMarked
package io.roster.ssl;

import org.jspecify.annotations.NullMarked;
