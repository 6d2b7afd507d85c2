package io.roster.locks.replica;

import java.time.Clock;
import java.time.Duration;

import io.roster.coordination.Coordination;
import org.jspecify.annotations.NullMarked;

/** Replicas of the lock service whose time of day a test moves. */
@NullMarked
public final class ClockedLocks {

	private ClockedLocks() {
	}

	public static ZooKeeperLocks over(Coordination coordination, int fencingEpoch, Clock clock) {
		return ZooKeeperLocks.create(coordination,
				new LockOptions("/locks", fencingEpoch, Duration.ofSeconds(10), LockLimits.defaults(), true, true),
				System::nanoTime, clock, 1L << 30);
	}

}
