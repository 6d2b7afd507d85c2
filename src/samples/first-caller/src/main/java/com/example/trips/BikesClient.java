package com.example.trips;

import org.springframework.web.service.annotation.GetExchange;

interface BikesClient {

	@GetExchange("/bikes")
	String bikes();

}
