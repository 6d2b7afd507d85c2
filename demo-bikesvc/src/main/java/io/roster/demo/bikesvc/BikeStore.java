package io.roster.demo.bikesvc;

import java.sql.Connection;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

import io.roster.fencing.FencingGuard;
import io.roster.fencing.FencingTokens;
import io.roster.http.problem.ProblemException;
import io.roster.locks.client.HeldLock;
import lombok.RequiredArgsConstructor;

import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/**
 * JDBC repository for bikes and their rentals.
 */
@Repository
@RequiredArgsConstructor
class BikeStore {

	private final JdbcClient jdbc;

	private final JdbcOperations jdbcOperations;

	private final FencingGuard guard;

	/**
	 * Returns all bikes with their current riders, ordered by id.
	 */
	List<Bike> findAll() {
		return this.jdbc.sql("""
				select bike.id, bike.model, rental.rider from bike
				left join rental on rental.bike = bike.id and rental.returned_at is null
				order by bike.id""")
			.query((row, _) -> new Bike(row.getString(1), row.getString(2), row.getString(3)))
			.list();
	}

	int countRentals() {
		return this.jdbc.sql("select count(*) from rental").query(Integer.class).single();
	}

	boolean exists(String bike) {
		return this.jdbc.sql("select count(*) from bike where id = ?").param(bike).query(Integer.class).single() > 0;
	}

	/**
	 * Checks the fencing token of the lock and inserts the rental, in one transaction.
	 * Fails without a write if the token is stale or the bike is already rented.
	 */
	@Transactional
	Rental addFenced(HeldLock lock, Rental rental) {
		this.jdbcOperations.execute((Connection connection) -> {
			this.guard.check(connection, lock.lock(), lock.fencingToken());
			return true;
		});
		return add(rental);
	}

	/**
	 * Inserts the rental and returns it. The caller must hold the lock of the bike.
	 * @throws ProblemException if the bike is already rented
	 */
	Rental add(Rental rental) {
		String sql = "select count(*) from rental where bike = ? and returned_at is null";
		int openRentals = this.jdbc.sql(sql).param(rental.bike()).query(Integer.class).single();
		if (openRentals > 0) {
			throw new ProblemException(HttpStatus.CONFLICT, "bike-taken", "Somebody rides this bike",
					"Bike " + rental.bike() + " is rented. Choose another one, or wait until it is given back.");
		}
		this.jdbc.sql("insert into rental (id, bike, rider, price, fencing_token, rented_at) values (?, ?, ?, ?, ?, ?)")
			.params(rental.id(), rental.bike(), rental.rider(), rental.price(),
					FencingTokens.parse(rental.fencingToken()), Timestamp.from(rental.rentedAt()))
			.update();
		return rental;
	}

	/**
	 * Ends a rental by storing the time at which the bike was returned.
	 * @return {@code false} if the bike has no such rental, or the rental has already
	 * ended
	 */
	boolean endRental(String bike, UUID rental, Instant returnedAt) {
		return this.jdbc.sql("update rental set returned_at = ? where id = ? and bike = ? and returned_at is null")
			.params(Timestamp.from(returnedAt), rental, bike)
			.update() > 0;
	}

}
