package io.roster.demo.bikesvc;

import java.util.List;

/**
 * The response body of {@code GET /bikes}.
 *
 * @param servedBy the id of the instance that served the request
 * @param price the price of a ride
 * @param bikes all bikes
 */
record BikesView(String servedBy, String price, List<Bike> bikes) {

}
