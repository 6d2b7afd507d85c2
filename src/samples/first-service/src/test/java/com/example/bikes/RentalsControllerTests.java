package com.example.bikes;

import io.roster.testing.EmbeddedRoster;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
@EmbeddedRoster
class RentalsControllerTests {

	@Test
	void rentsUnderALock(@Autowired RentalsController rentals) {
		assertThat(rentals.rent("City")).startsWith("Rented City with fencing token ");
	}

}
