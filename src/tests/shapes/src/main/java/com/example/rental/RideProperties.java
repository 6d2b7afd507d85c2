package com.example.rental;

import org.springframework.boot.context.properties.ConfigurationProperties;

/** The pushed value. Its setter is a callback, too. */
@ConfigurationProperties("ride")
public class RideProperties {

	private volatile String price = "none";

	private volatile String receipt = "none";

	public String getPrice() {
		return this.price;
	}

	public void setPrice(String price) {
		this.receipt = Receipt.read();
		this.price = price;
	}

	String offer() {
		return this.price + ": " + this.receipt;
	}

}
