package com.example.billing;

import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LeaseLostException;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockTimeoutException;
import io.roster.testing.EmbeddedRoster;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@SpringBootTest
@EmbeddedRoster
class PaymentsTests {

	@Autowired
	private Payments payments;

	@Autowired
	private LockClient locks;

	@Test
	void aBusyLockPreventsThePayment() throws InterruptedException {
		try (HeldLock other = this.locks.acquire("invoice-1")) {
			assertThatExceptionOfType(LockTimeoutException.class).isThrownBy(() -> this.payments.pay(1));
		}
		assertThat(this.payments.tokens(1)).isEmpty();
	}

	@Test
	void aLostLockRollsThePaymentBack(@Autowired TransactionTemplate transaction) {
		assertThatExceptionOfType(LeaseLostException.class)
			.isThrownBy(() -> transaction.executeWithoutResult((status) -> {
				this.payments.pay(2);
				takeAway("invoice-2");
			}));
		assertThat(this.payments.tokens(2)).isEmpty();
	}

	private void takeAway(String name) {
		for (HeldLock lock : this.locks.heldLocks()) {
			if (lock.lock().equals(name)) {
				lock.close();
			}
		}
	}

}
