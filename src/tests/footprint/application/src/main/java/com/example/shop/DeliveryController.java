package com.example.shop;

import java.time.LocalDate;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/** Answers with JSON that contains a header of the request. */
@RestController
class DeliveryController {

	@GetMapping("/delivery")
	Parcel.Delivery delivery(@RequestHeader String baggage) {
		return new Parcel.Delivery(baggage, LocalDate.of(2030, 1, 2));
	}

}
