package io.roster.lockservice.api;

import java.util.function.Supplier;

import io.roster.locks.AcquireRequest;
import io.roster.locks.Claim;
import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.Lease;
import io.roster.locks.LockNames;
import io.roster.locks.replica.ZooKeeperLocks;
import io.roster.lockservice.LockServiceProperties;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The calls about leases of several locks. They are answered as those about leases of one
 * lock, but for what a lease looks like.
 */
@RestController
@RequestMapping("/api/v1/multi-locks")
@RequiredArgsConstructor
class MultiLockController implements MultiLockApi {

	private final ZooKeeperLocks locks;

	private final AsyncAnswers answers;

	private final LockServiceProperties properties;

	/** The request that is served just now: a proxy of Spring's. */
	private final HttpServletRequest http;

	@Override
	@PostMapping
	public Object acquire(MultiAcquireBody body) {
		Requester requester = Requester.of(this.http);
		AcquireRequest request = body.toRequest(requester, this.properties.defaultTtl());
		return checked(() -> this.answers.answer(this.answers.watch(this.http), request,
				(result) -> several(LeaseResponses.acquired(result, requester)),
				(found) -> several(LeaseResponses.interrupted(found))));
	}

	/** One lock alone is a list here too. */
	static <T> T checked(Supplier<T> acquire) {
		try {
			return acquire.get();
		}
		catch (InvalidLockRequestException ex) {
			throw ex.field().equals("lock") ? new InvalidLockRequestException("locks", String.valueOf(ex.getMessage()))
					: ex;
		}
	}

	/** The answer about a lease of several locks, in place of that about one. */
	static ResponseEntity<Object> several(ResponseEntity<Object> answer) {
		return (answer.getBody() instanceof Lease lease)
				? ResponseEntity.status(answer.getStatusCode()).body(MultiLease.of(lease)) : answer;
	}

	@Override
	@PostMapping("/{lease}/renew")
	public Object renew(String lease, @Nullable RenewBody body) {
		return this.answers.answer(RenewBody.renew(body, this.locks, claim(lease)),
				(result) -> several(LeaseResponses.renewed(result)));
	}

	@Override
	@GetMapping("/{lease}")
	public Object find(String lease) {
		return this.answers.answer(this.locks.find(claim(lease)), (result) -> several(LeaseResponses.found(result)));
	}

	@Override
	@DeleteMapping("/{lease}")
	public Object release(String lease) {
		return this.answers.answer(this.locks.release(claim(lease)), LeaseResponses::released);
	}

	private Claim claim(String lease) {
		return Requester.of(this.http).claim(null, LockNames.parseLease(lease));
	}

}
