package io.roster.lockservice.admission;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.roster.http.problem.ProblemException;
import io.roster.http.stream.OpenRequestLimit;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.FindResult;
import io.roster.locks.LeaseState;
import io.roster.locks.api.LockProblem;
import io.roster.locks.replica.ZooKeeperLocks;
import io.roster.lockservice.problem.LockProblemType;
import io.roster.lockservice.tasks.ScheduledTasks;
import io.roster.lockservice.tasks.Task;
import lombok.AccessLevel;
import lombok.RequiredArgsConstructor;

import org.springframework.stereotype.Component;

/**
 * Passes acquire calls to the lock engine. A call that arrives just after a long pause of
 * this process first waits at the {@link PauseGate}. A call that may wait for its lock
 * counts towards the {@link OpenRequestLimit}. Above that limit, it only gets a free
 * lock. The scheduled run of a paused task gets no lock.
 */
@Component
@RequiredArgsConstructor(access = AccessLevel.PACKAGE)
public class AcquireAdmission {

	private final ZooKeeperLocks locks;

	private final OpenRequestLimit openRequests;

	private final PauseGate pauseGate;

	private final ScheduledTasks tasks;

	/**
	 * Starts to acquire the locks of a request, without blocking.
	 * @return the outcome. Canceling it cancels the call. It fails with a
	 * {@link ProblemException} if the call would have to wait beyond the limit of
	 * requests
	 */
	public CompletableFuture<AcquireResult> acquire(AcquireRequest request) {
		Optional<Task.Pause> pause = this.tasks.pauseFor(request);
		if (pause.isPresent()) {
			return acquireIfHeld(request, pause.get());
		}
		return this.pauseGate.pass(() -> acquireWithinLimit(request));
	}

	/** A client may repeat a call that was granted before the task was paused. */
	private CompletableFuture<AcquireResult> acquireIfHeld(AcquireRequest request, Task.Pause pause) {
		return this.locks.find(request.claim()).thenCompose((result) -> {
			if (result instanceof FindResult.Found found && found.lease().state() == LeaseState.HELD) {
				return this.locks.acquire(request.withoutWait());
			}
			throw new ProblemException(new LockProblemType(LockProblem.TASK_PAUSED)
				.because("The task was paused by %s: %s.".formatted(pause.by(), pause.reason())));
		});
	}

	private CompletableFuture<AcquireResult> acquireWithinLimit(AcquireRequest request) {
		if (request.maxWait().isZero()) {
			return this.locks.acquire(request);
		}
		try {
			return this.openRequests.admit(request.principal(), () -> this.locks.acquire(request));
		}
		catch (ProblemException limitExceeded) {
			return acquireIfFree(request, limitExceeded);
		}
	}

	private CompletableFuture<AcquireResult> acquireIfFree(AcquireRequest request, ProblemException limitExceeded) {
		CompletableFuture<AcquireResult> attempt = this.locks.acquireIfFree(request);
		CompletableFuture<AcquireResult> outcome = attempt.thenApply((result) -> {
			if (result instanceof AcquireResult.Refused || result instanceof AcquireResult.Waiting) {
				throw limitExceeded;
			}
			return result;
		});
		// Propagate a cancellation, because a disconnected client no longer needs the
		// locks.
		var _ = outcome.whenComplete((_, _) -> attempt.cancel(false));
		return outcome;
	}

}
