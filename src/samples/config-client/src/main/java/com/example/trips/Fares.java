package com.example.trips;

import java.math.BigDecimal;

import org.springframework.stereotype.Service;

/** Calculates fares with the current price. */
@Service
public class Fares {

	private final RideProperties ride;

	public Fares(RideProperties ride) {
		this.ride = ride;
	}

	public BigDecimal total(int rides) {
		return this.ride.getPrice().multiply(BigDecimal.valueOf(rides));
	}

}
