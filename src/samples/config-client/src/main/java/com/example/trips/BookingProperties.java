package com.example.trips;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.stereotype.Component;
import org.springframework.validation.annotation.Validated;

/** Booking properties. An instance refuses a pushed value that violates a constraint. */
@Component
@ConfigurationProperties("booking")
@Validated
public class BookingProperties {

	@Min(1)
	@Max(10)
	private int maxBikes = 4;

	public int getMaxBikes() {
		return this.maxBikes;
	}

	public void setMaxBikes(int maxBikes) {
		this.maxBikes = maxBikes;
	}

}
