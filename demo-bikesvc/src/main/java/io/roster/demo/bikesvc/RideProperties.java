package io.roster.demo.bikesvc;

import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Configuration properties for the price of a ride.
 * <p>
 * This class is not a record, because the same object is rebound whenever the pushed
 * configuration changes. The accessors are not public, so that Spring Cloud does not
 * briefly reset the price before rebinding it.
 */
@ConfigurationProperties("ride")
class RideProperties {

	/**
	 * Price of a ride. Written by the thread that applies configuration changes, and read
	 * by other threads.
	 */
	private volatile String price = "";

	String getPrice() {
		return this.price;
	}

	void setPrice(String price) {
		this.price = price;
	}

}
