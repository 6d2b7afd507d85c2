package io.roster.config.spring.beans;

/**
 * Copies the price. It is not nested, so that another class loader can define it.
 */
final class Timetable {

	final int price;

	Timetable(OldCopiesTests.Ride ride) {
		this.price = ride.getPrice();
	}

}
