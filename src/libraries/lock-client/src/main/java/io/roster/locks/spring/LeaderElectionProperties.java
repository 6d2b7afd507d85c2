package io.roster.locks.spring;

import java.time.Duration;
import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The leader elections in which this application takes part.
 *
 * @param locks the names of the leader elections. Each name is a lock, and the holder of
 * the lock is the leader
 * @param ttl how long a leader keeps its role after its process has died
 */
@ConfigurationProperties("roster.locks.leader-election")
record LeaderElectionProperties(@DefaultValue List<String> locks, @DefaultValue("10s") Duration ttl) {

}
