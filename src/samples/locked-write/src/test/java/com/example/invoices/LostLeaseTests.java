package com.example.invoices;

import java.util.Iterator;
import java.util.stream.Stream;

import io.roster.locks.client.LeaseLostException;
import io.roster.locks.spring.CurrentLock;
import io.roster.testing.EmbeddedRoster;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@SpringBootTest
@EmbeddedRoster
class LostLeaseTests {

	@Test
	void theNewsletterStopsAtTheNextReader(@Autowired Newsletter newsletter, @Autowired Mailer mailer) {
		Iterator<String> readers = Stream.of("Ann", "Bob").map((reader) -> {
			if (reader.equals("Bob")) {
				CurrentLock.get().close();
			}
			return reader;
		}).iterator();
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> newsletter.send(() -> readers));
		assertThat(mailer.sent()).contains("News for Ann").doesNotContain("News for Bob");
	}

	@Test
	void aReleaseAfterTheLastCheckThrowsNothing(@Autowired Newsletter newsletter, @Autowired Mailer mailer) {
		Iterator<String> readers = Stream.of("Cy", "").filter((reader) -> {
			if (reader.isEmpty()) {
				CurrentLock.get().close();
			}
			return !reader.isEmpty();
		}).iterator();
		newsletter.send(() -> readers);
		assertThat(mailer.sent()).contains("News for Cy");
	}

	@Test
	void theCheckoutReportsALaterHolder(@Autowired Checkout checkout, @Autowired Invoices invoices) throws Exception {
		long laterToken = Long.MAX_VALUE;
		invoices.write("invoice-8", laterToken);
		assertThat(checkout.pay(8)).contains("try again");
		assertThat(checkout.pay(9)).isEqualTo("Paid");
	}

}
