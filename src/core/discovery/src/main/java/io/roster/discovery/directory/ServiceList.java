package io.roster.discovery.directory;

import java.time.Duration;
import java.util.List;

import io.roster.discovery.Instance;

/**
 * The instances of one service at one moment. Immutable.
 *
 * @param name the name of the service. A service that does not exist has an empty list
 * @param revision identifies the content of the list, as a decimal number. Equal
 * revisions mean equal lists, also in another process and after a restart. A greater
 * revision need not be newer
 * @param loaded whether the list has been read, from ZooKeeper or from the snapshot file.
 * {@code false} means: the list is empty because nothing is known yet
 * @param stale whether the list may be outdated, because ZooKeeper is unreachable
 * @param age the time since the last contact with ZooKeeper
 * @param instances the instances of any status, ordered by id. Unmodifiable
 */
public record ServiceList(String name, String revision, boolean loaded, boolean stale, Duration age,
		List<Instance> instances) {
}
