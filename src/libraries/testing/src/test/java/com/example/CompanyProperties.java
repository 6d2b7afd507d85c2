package com.example;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.util.Assert;

/** Properties of a shared module, outside of the application's packages. */
@ConfigurationProperties("company")
public class CompanyProperties {

	private int seats = 1;

	public int getSeats() {
		return this.seats;
	}

	public void setSeats(int seats) {
		Assert.isTrue(seats > 0, "a bike needs a seat");
		this.seats = seats;
	}

}
