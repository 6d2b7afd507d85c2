package com.example.invoices;

import io.roster.fencing.StaleTokenException;
import io.roster.testing.EmbeddedRoster;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@SpringBootTest
@EmbeddedRoster
class RefundsTests {

	@Test
	void aFormerHolderOfTheLockRefundsNothing(@Autowired Refunds refunds, @Autowired Invoices invoices)
			throws Exception {
		long laterToken = Long.MAX_VALUE;
		invoices.write("invoice-7", laterToken);
		assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> refunds.refund(7));
	}

}
