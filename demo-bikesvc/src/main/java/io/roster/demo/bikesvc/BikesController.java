package io.roster.demo.bikesvc;

import java.net.URI;
import java.time.Clock;
import java.util.UUID;

import io.roster.discovery.spring.registration.RegisteredInstance;
import io.roster.http.problem.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import lombok.RequiredArgsConstructor;

import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller for listing, renting and returning bikes.
 */
@RestController
@RequestMapping("/bikes")
@RequiredArgsConstructor
class BikesController {

	private final BikeStore store;

	private final RentalDesk desk;

	private final RegisteredInstance self;

	private final BikesvcProperties properties;

	private final Clock clock;

	private final Sickness sickness;

	/**
	 * Fails the request with status 500 while this instance simulates a fault. Spring MVC
	 * calls this method before each handler of this controller.
	 */
	@ModelAttribute
	void failIfSick() {
		if (this.sickness.isSick()) {
			String id = servedBy();
			throw new ProblemException(HttpStatus.INTERNAL_SERVER_ERROR, "sick-instance", "This instance is sick",
					id + " simulates a fault. To end it, send {\"sick\":false} to PUT /sickness.")
				.with("servedBy", id);
		}
	}

	/**
	 * Returns all bikes, the current price of a ride, and the id of this instance.
	 */
	@GetMapping
	@Operation(summary = "Shows the bikes, and which instance has answered")
	BikesView bikes() {
		return new BikesView(servedBy(), this.desk.price(), this.store.findAll());
	}

	/**
	 * Rents a bike under its lock, and responds with 201 and the location of the rental.
	 * Waits, holds and pauses for the durations in the request, if there are any. An
	 * invalid rider or duration results in 400, and an unknown bike in 404.
	 */
	@PostMapping("/{id}/rentals")
	@Operation(summary = "Rents a bike under the lock bike-{id}")
	@ApiResponse(responseCode = "201", description = "Rented; Location is where it is given back")
	@ApiResponse(responseCode = "404", description = "There is no such bike")
	@ApiResponse(responseCode = "409",
			description = "The bike is rented, or was rented by another request after this request lost its lock")
	@ApiResponse(responseCode = "503", description = "The lock of the bike could not be acquired in time")
	ResponseEntity<RentalView> rent(@PathVariable String id, @RequestBody RentalRequest request)
			throws InterruptedException {
		String rider = request.checkedRider();
		RentalTimes times = request.checkedTimes(this.properties);
		if (!this.store.exists(id)) {
			throw unknownBike("There is no bike " + id + ". GET /bikes lists all bikes.");
		}
		Rental rental;
		if (request.hasTimes()) {
			rental = this.desk.rent(id, rider, times);
		}
		else {
			rental = this.desk.rent(id, rider);
		}
		return ResponseEntity.created(URI.create("/bikes/" + id + "/rentals/" + rental.id()))
			.body(new RentalView(servedBy(), RentalDesk.lockName(id), rental));
	}

	/**
	 * Ends a rental without acquiring the lock. Responds with 404 if the rental does not
	 * exist or has already ended.
	 */
	@DeleteMapping("/{id}/rentals/{rental}")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	@Operation(summary = "Gives a bike back")
	void giveBack(@PathVariable String id, @PathVariable UUID rental) {
		if (!this.store.endRental(id, rental, this.clock.instant())) {
			throw unknownBike("Bike " + id + " has no rental " + rental
					+ " in the database of this instance, or it has been given back.");
		}
	}

	/** The id is not cached, because it changes with the ZooKeeper session. */
	private String servedBy() {
		return this.self.id().orElse("unregistered");
	}

	private static ProblemException unknownBike(String detail) {
		return new ProblemException(HttpStatus.NOT_FOUND, "unknown-bike", "There is no such bike", detail);
	}

}
