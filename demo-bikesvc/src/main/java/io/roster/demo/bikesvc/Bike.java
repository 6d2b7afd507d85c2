package io.roster.demo.bikesvc;

import org.jspecify.annotations.Nullable;

/**
 * A bike that can be rented.
 *
 * @param id the id of the bike. The bike's lock is named {@code bike-<id>}
 * @param model the model of the bike
 * @param rider the current rider, or {@code null} if the bike is free
 */
record Bike(String id, String model, @Nullable String rider) {

}
