package io.roster.demo.bikesvc;

import java.time.Instant;
import java.util.UUID;

/**
 * The rental of a bike.
 *
 * @param id the id of the rental, which is needed to return the bike
 * @param bike the id of the bike
 * @param rider the name of the rider
 * @param price the price at the time of the rental
 * @param fencingToken the token of the lock under which the rental was written. It is a
 * decimal string, because JavaScript has no 64-bit integers
 * @param rentedAt the time at which the bike was rented
 */
record Rental(UUID id, String bike, String rider, String price, String fencingToken, Instant rentedAt) {

}
