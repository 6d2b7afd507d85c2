package com.example.invoices;

import io.roster.locks.spring.WithLock;

import org.springframework.boot.CommandLineRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
class Currencies implements CommandLineRunner {

	private final JdbcTemplate database;

	Currencies(JdbcTemplate database) {
		this.database = database;
	}

	@Override
	@WithLock(value = "currencies", maxWait = "2m")
	public void run(String... arguments) {
		if (this.database.queryForList("select code from currency").isEmpty()) {
			this.database.update("insert into currency values ('EUR'), ('USD')");
		}
	}

}
