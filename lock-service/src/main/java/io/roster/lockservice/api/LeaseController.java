package io.roster.lockservice.api;

import java.net.URI;
import java.util.UUID;

import io.roster.locks.Claim;
import io.roster.locks.LockNames;
import io.roster.locks.api.LeaseRoute;
import io.roster.locks.replica.ZooKeeperLocks;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * Controller for the leases of a single lock. The annotations of {@link LeaseApi}
 * document the operations and bind their parameters. Most acquire, renew and release
 * requests are served by {@link LeaseCallFilter} and do not reach this controller.
 */
@RestController
@RequestMapping("/api/v1/locks/{lock}/leases")
@RequiredArgsConstructor
class LeaseController implements LeaseApi {

	private final ZooKeeperLocks locks;

	private final AsyncAnswers answers;

	private final LeaseCallHandler calls;

	/**
	 * Spring's proxy for the current request.
	 */
	private final HttpServletRequest http;

	@Override
	@PutMapping("/{lease}")
	public Object acquire(String lock, String lease, @Nullable AcquireBody body) {
		return this.answers
			.respond(this.calls.acquire(body, lock, LockNames.parseLease(lease), Requester.of(this.http)));
	}

	/**
	 * Acquires the lock with a generated lease id. Responds with 201 if the lease holds
	 * the lock, or 202 if it is still waiting, and in both cases with the URL of the
	 * lease in the {@code Location} header.
	 */
	@Override
	@PostMapping
	public Object acquireAnonymously(String lock, @Nullable AcquireBody body) {
		UUID lease = UUID.randomUUID();
		URI location = UriComponentsBuilder.fromPath(this.http.getContextPath() + LeaseRoute.LEASE)
			.encode()
			.build(lock, lease);
		return this.answers.respond(this.calls.acquire(body, lock, lease, Requester.of(this.http)),
				(response) -> withLocation(location, response));
	}

	private static ResponseEntity<Object> withLocation(URI location, ResponseEntity<Object> response) {
		if (!response.getStatusCode().is2xxSuccessful()) {
			return response;
		}
		HttpStatus status = (response.getStatusCode() == HttpStatus.OK) ? HttpStatus.CREATED : HttpStatus.ACCEPTED;
		return ResponseEntity.status(status).location(location).body(response.getBody());
	}

	/**
	 * Renews the caller's lease for another TTL, or for a last time if the body has
	 * {@code endAfter}. Responds with 410 if the lease has ended or was revoked.
	 */
	@Override
	@PostMapping("/{lease}/renew")
	public Object renew(String lock, String lease, @Nullable RenewBody body) {
		return this.answers.respond(this.calls.renew(body, createClaim(lock, lease)));
	}

	/**
	 * Returns the lease without renewing it. Responds with 410 if the lease has ended,
	 * and with 403 if it belongs to another principal.
	 */
	@Override
	@GetMapping("/{lease}")
	public Object find(String lock, String lease) {
		return this.answers.respond(this.locks.find(createClaim(lock, lease)), LeaseResponses::found);
	}

	/**
	 * Releases the caller's lease. With {@code force=true}, removes the lease regardless
	 * of its owner, and records the reason in the audit trail. Responds with 400 if a
	 * forced release has no reason, or an ordinary release has one.
	 */
	@Override
	@DeleteMapping("/{lease}")
	public Object release(String lock, String lease, @Nullable String force, @Nullable String reason) {
		Claim claim = createClaim(lock, lease);
		if (RevokeBody.isForced(force, reason)) {
			return this.answers.respond(
					this.locks.force(lock, claim.lease(), RevokeBody.requireReason(reason), claim.principal()),
					LeaseResponses::forced);
		}
		return this.answers.respond(this.calls.release(claim));
	}

	/**
	 * Revokes a lease, so that it can no longer be renewed, and records the reason in the
	 * audit trail. A holder keeps the lock until the lease is released or expires.
	 * Responds with 400 if the reason is missing or blank.
	 */
	@Override
	@PostMapping("/{lease}/revoke")
	public Object revoke(String lock, String lease, RevokeBody body) {
		Claim claim = createClaim(lock, lease);
		return this.answers.respond(
				this.locks.revoke(lock, claim.lease(), RevokeBody.requireReason(body.reason()), claim.principal()),
				LeaseResponses::revoked);
	}

	private Claim createClaim(String lock, String lease) {
		return Requester.of(this.http).createClaim(lock, lease);
	}

}
