package com.example.billing;

import java.util.List;

import io.roster.locks.spring.CurrentLock;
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

	@WithLock(value = "invoice-#{#id}", fenced = true, maxWait = "200ms")
	@Transactional
	void pay(long id) {
		this.database.update("insert into payment values (?, ?)", id, CurrentLock.get().fencingToken());
	}

	List<Long> tokens(long id) {
		return this.database.queryForList("select token from payment where invoice = ?", Long.class, id);
	}

}
