package io.roster.lockservice.api;

import io.roster.locks.Claim;
import io.roster.locks.api.LeaseResultMapper;
import io.roster.locks.api.MultiLease;
import io.roster.locks.replica.ZooKeeperLocks;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Controller for leases that cover several locks. The responses differ from those for a
 * single lock only in the representation of the lease.
 */
@RestController
@RequestMapping("/api/v1/multi-locks")
@RequiredArgsConstructor
class MultiLockController implements MultiLockApi {

	private final ZooKeeperLocks locks;

	private final AsyncAnswers answers;

	private final LeaseCallHandler calls;

	/**
	 * Spring's proxy for the current request.
	 */
	private final HttpServletRequest http;

	/**
	 * Acquires all locks in the body with one lease, or continues to wait for them.
	 * Responds with 200 if the lease holds them all, with 202 if it is still waiting, and
	 * with 409 if a lock is taken and the request does not ask to wait.
	 */
	@Override
	@PostMapping
	public Object acquire(MultiAcquireBody body) {
		return this.answers.respond(this.calls.acquireSeveral(body, Requester.of(this.http)));
	}

	/**
	 * Renews the caller's lease for another TTL, or for a last time if the body has
	 * {@code endAfter}. Responds with 410 if the lease has ended or was revoked.
	 */
	@Override
	@PostMapping("/{lease}/renew")
	public Object renew(String lease, @Nullable RenewBody body) {
		return this.answers.respond(this.calls.renew(body, createClaim(lease)));
	}

	/**
	 * Returns the lease without renewing it. Responds with 410 if the lease has ended,
	 * and with 403 if it belongs to another principal.
	 */
	@Override
	@GetMapping("/{lease}")
	public Object find(String lease) {
		return this.answers.respond(this.locks.find(createClaim(lease)),
				(result) -> LeaseResponses.of(MultiLease.convertIfMultiLock(true, LeaseResultMapper.forFind(result))));
	}

	/**
	 * Releases all locks of the caller's lease, or removes a waiting lease from their
	 * queues. Also succeeds if the lease has already ended.
	 */
	@Override
	@DeleteMapping("/{lease}")
	public Object release(String lease) {
		return this.answers.respond(this.calls.release(createClaim(lease)));
	}

	private Claim createClaim(String lease) {
		return Requester.of(this.http).createClaim(null, lease);
	}

}
