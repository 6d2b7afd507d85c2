package com.example.invoices;

import io.roster.fencing.StaleTokenException;
import io.roster.locks.client.LeaseLostException;

import org.springframework.stereotype.Component;

@Component
class Checkout {

	private final Payments payments;

	Checkout(Payments payments) {
		this.payments = payments;
	}

	String pay(long id) {
		try {
			this.payments.pay(id);
			return "Paid";
		}
		catch (LeaseLostException | StaleTokenException ex) {
			// The transaction was rolled back. Another holder may have paid meanwhile.
			return "Please check the invoice, and try again";
		}
	}

}
