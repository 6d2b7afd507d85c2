package com.example.invoices;

import java.util.concurrent.Callable;

import io.roster.locks.Mode;
import io.roster.locks.spring.WithLock;
import io.roster.locks.spring.WithLock.IfBusy;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
class Accounts {

	private final JdbcTemplate database;

	private final Mailer mailer;

	Accounts(JdbcTemplate database, Mailer mailer) {
		this.database = database;
		this.mailer = mailer;
	}

	// Takes both locks at once, and waits up to 2 s for them.
	@WithLock(value = { "account-#{#from}", "account-#{#to}" }, maxWait = "2s", fenced = true)
	@Transactional
	void transfer(long from, long to, int amount) {
		book(from, -amount);
		book(to, amount);
	}

	// Several readers run together, but not during a transfer.
	@WithLock(value = "account-#{#id}", mode = Mode.SHARED)
	int balance(long id) {
		return sumOfBookings(id);
	}

	// Sends at most one reminder a minute. Other calls return at once.
	@WithLock(value = "reminder-#{#id}", maxWait = "0s", ifBusy = IfBusy.SKIP, keepAtLeast = "1m")
	void remind(long id) {
		this.mailer.send("Reminder for account " + id);
	}

	// Reads under the lock. The Callable runs after the release, and needs no lock.
	@WithLock(value = "account-#{#id}", returnsUnlockedWork = true)
	Callable<String> statement(long id) {
		int balance = sumOfBookings(id);
		return () -> "Your balance is " + balance;
	}

	private void book(long id, int amount) {
		this.database.update("insert into booking values (?, ?)", id, amount);
	}

	private int sumOfBookings(long id) {
		return this.database.queryForObject("select coalesce(sum(amount), 0) from booking where account = ?",
				Integer.class, id);
	}

}
