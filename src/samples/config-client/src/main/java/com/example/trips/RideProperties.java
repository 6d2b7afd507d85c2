package com.example.trips;

import java.math.BigDecimal;

import org.springframework.boot.context.properties.ConfigurationProperties;

/** Ride properties. Unlike a record, a class with setters can change at runtime. */
@ConfigurationProperties("ride")
public class RideProperties {

	private BigDecimal price = new BigDecimal("2.50");

	public BigDecimal getPrice() {
		return this.price;
	}

	public void setPrice(BigDecimal price) {
		this.price = price;
	}

}
