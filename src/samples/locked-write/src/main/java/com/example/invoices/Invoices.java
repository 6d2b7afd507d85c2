package com.example.invoices;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

import javax.sql.DataSource;

import io.roster.fencing.FencingGuard;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;

import org.springframework.stereotype.Component;

@Component
class Invoices {

	private final LockClient locks;

	private final DataSource database;

	private final FencingGuard guard = new FencingGuard();

	Invoices(LockClient locks, DataSource database) {
		this.locks = locks;
		this.database = database;
	}

	void pay(String invoice) throws InterruptedException, SQLException {
		try (HeldLock lock = this.locks.acquire(invoice)) {
			write(invoice, lock.fencingToken());
		}
	}

	/** Writes the payment, or throws StaleTokenException if the token is outdated. */
	void write(String invoice, long fencingToken) throws SQLException {
		try (Connection connection = this.database.getConnection()) {
			connection.setAutoCommit(false);
			this.guard.check(connection, invoice, fencingToken);
			try (PreparedStatement payment = connection.prepareStatement("insert into payment values (?)")) {
				payment.setString(1, invoice);
				payment.executeUpdate();
			}
			connection.commit();
		}
	}

}
