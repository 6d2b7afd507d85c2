package com.example.rental;

import java.util.concurrent.ForkJoinPool;
import java.util.function.IntFunction;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Calls the service by its name, and the locked methods. */
@RestController
class RentalController {

	/** Eight concurrent calls make the lock client and Reactor start more threads. */
	private static final int BIKES = 8;

	private final RideProperties ride;

	private final Bookings bookings;

	private final Observations observations;

	private final RestClient service;

	RentalController(RideProperties ride, Bookings bookings, Observations observations, RestClient.Builder builder,
			@Value("${spring.application.name}") String name) {
		this.ride = ride;
		this.bookings = bookings;
		this.observations = observations;
		this.service = builder.baseUrl("http://" + name).build();
	}

	@GetMapping("/offer")
	String offer() {
		return this.ride.offer();
	}

	@GetMapping("/offer-by-name")
	@Nullable String offerByName() {
		return this.service.get().uri("/offer").retrieve().body(String.class);
	}

	@PostMapping("/rides")
	void ride() {
		// The threads of this pool have the system class loader.
		Scheduler commonPool = Schedulers.fromExecutor(ForkJoinPool.commonPool());
		forAllBikes((bike) -> this.bookings.inspect(bike).subscribeOn(commonPool));
		forAllBikes((bike) -> this.bookings.pay(bike).then(readOnReactor("Reactor after a lock")));
		forAllBikes((bike) -> readOnReactor("Reactor without a lock"));
		this.bookings.book(1);
	}

	private Mono<Object> readOnReactor(String callback) {
		return Mono.fromRunnable(() -> this.observations.readReceipt(callback))
			.subscribeOn(Schedulers.boundedElastic());
	}

	private static void forAllBikes(IntFunction<Mono<?>> call) {
		Flux.range(0, BIKES).flatMap(call::apply).blockLast();
	}

}
