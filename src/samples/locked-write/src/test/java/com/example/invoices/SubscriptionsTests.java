package com.example.invoices;

import io.roster.fencing.StaleTokenException;
import io.roster.testing.EmbeddedRoster;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@SpringBootTest
@EmbeddedRoster
class SubscriptionsTests {

	/** A test calls the task directly, and the task runs under its lock. */
	@Test
	void areChargedWithAFencingToken(@Autowired Subscriptions subscriptions, @Autowired Invoices invoices) {
		subscriptions.charge();
		long formerToken = 1;
		assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> invoices.write("invoice-1", formerToken));
	}

}
