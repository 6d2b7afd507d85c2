package com.example.invoices;

import io.roster.locks.Mode;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockTimeoutException;
import io.roster.testing.EmbeddedRoster;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@SpringBootTest
@EmbeddedRoster
class AccountsTests {

	@Autowired
	private Accounts accounts;

	@Autowired
	private LockClient locks;

	@Test
	void aTransferBooksOnBothAccounts() throws Exception {
		this.accounts.transfer(1, 2, 10);
		assertThat(this.accounts.balance(1)).isEqualTo(-10);
		assertThat(this.accounts.statement(2).call()).isEqualTo("Your balance is 10");
	}

	@Test
	void aReaderAdmitsOtherReadersButNoTransfer() throws InterruptedException {
		try (HeldLock reader = this.locks.acquire("account-4", this.locks.defaults().withMode(Mode.SHARED))) {
			assertThatExceptionOfType(LockTimeoutException.class).isThrownBy(() -> this.accounts.transfer(3, 4, 10));
			assertThat(this.accounts.balance(4)).isZero();
		}
	}

	@Test
	void aSecondReminderIsSkipped(@Autowired Mailer mailer) {
		this.accounts.remind(5);
		this.accounts.remind(5);
		assertThat(mailer.sent()).containsOnlyOnce("Reminder for account 5");
	}

}
