package com.example.invoices;

import io.roster.fencing.FencingGuard;
import io.roster.locks.spring.CurrentLock;
import io.roster.locks.spring.WithLock;

import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Checks the token itself, which works with any transaction manager, also with JTA. */
@Component
class Refunds {

	private final JdbcTemplate database;

	Refunds(JdbcTemplate database) {
		this.database = database;
	}

	@WithLock("invoice-#{#id}")
	@Transactional
	void refund(long id) {
		String invoice = "invoice-" + id;
		this.database.execute((ConnectionCallback<Void>) (connection) -> {
			new FencingGuard().check(connection, invoice, CurrentLock.get().fencingToken());
			return null;
		});
		this.database.update("delete from payment where invoice = ?", invoice);
	}

}
