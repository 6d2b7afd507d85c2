package io.roster.demo.bikesvc;

/**
 * The response body of {@code POST /bikes/{id}/rentals}.
 *
 * @param servedBy the id of the instance that served the request
 * @param lock the name of the lock under which the bike was rented
 * @param rental the new rental
 */
record RentalView(String servedBy, String lock, Rental rental) {

}
