package com.example.invoices;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.springframework.stereotype.Component;

/** Stands in for a mail server. */
@Component
class Mailer {

	private final List<String> sent = new CopyOnWriteArrayList<>();

	void send(String mail) {
		this.sent.add(mail);
	}

	List<String> sent() {
		return List.copyOf(this.sent);
	}

}
