package io.roster.lockcontract;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings of one contender.
 *
 * @param lock the name of the lock
 * @param lockService the URL of the lock service
 * @param zooKeeper the connect string of ZooKeeper
 * @param folder a temporary folder
 * @param credentials the credentials of an application's lock client
 */
record Settings(String lock, URI lockService, String zooKeeper, Path folder, Credentials credentials) {

	/** The TTL of leases, and the timeout of sessions. */
	static final Duration TTL = Duration.ofSeconds(20);

	/** The longest wait for a lock or a condition. */
	static final Duration BOUND = Duration.ofSeconds(90);

}
