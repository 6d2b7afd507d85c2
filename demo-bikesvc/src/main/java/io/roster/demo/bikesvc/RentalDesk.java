package io.roster.demo.bikesvc;

import java.time.Clock;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LeaseLostException;
import io.roster.locks.client.LockClient;
import io.roster.locks.spring.CurrentLock;
import io.roster.locks.spring.WithLock;
import lombok.RequiredArgsConstructor;

import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Service that rents out bikes. A distributed lock per bike ensures that a bike has only
 * one rider at a time, regardless of which instance serves the request.
 */
@Component
@RequiredArgsConstructor
class RentalDesk {

	private final LockClient locks;

	private final BikeStore store;

	private final RideProperties ride;

	private final Clock clock;

	/**
	 * Returns the name of the lock that protects the given bike.
	 */
	static String lockName(String bike) {
		return "bike-" + bike;
	}

	/**
	 * Returns the current price of a ride, which pushed configuration can change at
	 * runtime.
	 */
	String price() {
		return this.ride.getPrice();
	}

	/**
	 * Rents a bike, in a transaction that checks the fencing token. Blocks for a limited
	 * time while another request holds the lock of the bike.
	 * @throws io.roster.http.problem.ProblemException if the bike is already rented
	 * @throws io.roster.locks.client.LockException if the lock cannot be acquired, or is
	 * lost
	 */
	@WithLock(value = "bike-#{#bike}", fenced = true)
	@Transactional
	Rental rent(String bike, String rider) {
		return this.store.add(createRental(bike, rider, CurrentLock.get()));
	}

	/**
	 * Rents a bike, using the {@link LockClient} instead of {@link WithLock}. Waits for
	 * the lock, and then sleeps for the hold and pause times before the write, to
	 * demonstrate a queue of waiters and a paused process. The lock is not renewed if a
	 * pause is requested.
	 * @throws io.roster.http.problem.ProblemException if the bike is already rented
	 * @throws LeaseLostException if the lock is no longer held after the hold time
	 * @throws io.roster.fencing.StaleTokenException if the lock was lost just before the
	 * write, and another request has rented the bike since then
	 */
	Rental rent(String bike, String rider, RentalTimes times) throws InterruptedException {
		AcquireOptions options = this.locks.defaults()
			.withMaxWait(times.maxWait())
			.withMetadata(Map.of("rider", rider));
		if (times.isPaused()) {
			options = options.withoutRenewal();
		}
		HeldLock lock = this.locks.acquire(lockName(bike), options);
		try {
			TimeUnit.MILLISECONDS.sleep(times.hold().toMillis());
			if (!lock.isHeld()) {
				throw new LeaseLostException("Lock " + lock.lock() + " expired, and nothing was written. Try again.");
			}
			// Any process can be paused here, and then resumes as if it still held the
			// lock.
			TimeUnit.MILLISECONDS.sleep(times.pause().toMillis());
			return this.store.addFenced(lock, createRental(bike, rider, lock));
		}
		finally {
			// close() would report a lost lock, but the token alone decides on the
			// rental.
			lock.closeAsync().join();
		}
	}

	private Rental createRental(String bike, String rider, HeldLock lock) {
		return new Rental(UUID.randomUUID(), bike, rider, price(), Long.toString(lock.fencingToken()),
				this.clock.instant());
	}

}
