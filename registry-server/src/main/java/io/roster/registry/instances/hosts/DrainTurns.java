package io.roster.registry.instances.hosts;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.Coordination;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Znodes;
import io.roster.http.problem.ProblemException;
import io.roster.registry.shared.BoundedCall;
import io.roster.registry.shared.ZnodeRoots;
import io.roster.registry.shared.problem.Problem;
import lombok.RequiredArgsConstructor;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;

import org.springframework.stereotype.Component;

/**
 * Lets one drain of a host run at a time, across all replicas. Otherwise two drains could
 * each count on the instance that the other one takes away.
 */
@Component
@RequiredArgsConstructor
class DrainTurns {

	private static final String PATH = ZnodeRoots.ROSTER + "/drains";

	private static final Duration MAX_WAIT = Duration.ofSeconds(10);

	private final Coordination coordination;

	/**
	 * Waits for the earlier drains, and runs this one on the calling thread.
	 * @throws ProblemException if the turn does not come in time
	 */
	<T> T inTurn(Callable<T> drain) throws Exception {
		BoundedCall.await(Znodes.of(this.coordination)
			.ensure(PATH, ZnodeGrant.PRIVATE)
			.thenApply((reply) -> reply.requireSuccess()), MAX_WAIT);
		InterProcessMutex turn = new InterProcessMutex(this.coordination.client(), PATH);
		if (!turn.acquire(MAX_WAIT.toSeconds(), TimeUnit.SECONDS)) {
			throw new ProblemException(
					Problem.UNAVAILABLE.because("The drain of another host is still running; nothing was changed."), 1);
		}
		try {
			return drain.call();
		}
		finally {
			turn.release();
		}
	}

}
