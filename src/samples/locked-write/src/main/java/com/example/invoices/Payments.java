package com.example.invoices;

import io.roster.locks.spring.WithLock;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
class Payments {

	private final JdbcTemplate database;

	Payments(JdbcTemplate database) {
		this.database = database;
	}

	@WithLock(value = "invoice-#{#id}", fenced = true)
	@Transactional
	void pay(long id) {
		this.database.update("insert into payment values (?)", "invoice-" + id);
	}

}
