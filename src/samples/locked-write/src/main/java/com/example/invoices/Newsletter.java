package com.example.invoices;

import io.roster.locks.client.LeaseLostException;
import io.roster.locks.spring.CurrentLock;
import io.roster.locks.spring.WithLock;

import org.springframework.stereotype.Component;

@Component
class Newsletter {

	private final Mailer mailer;

	Newsletter(Mailer mailer) {
		this.mailer = mailer;
	}

	@WithLock("newsletter")
	void send(Iterable<String> readers) {
		for (String reader : readers) {
			if (!CurrentLock.get().isHeld()) {
				throw new LeaseLostException("lock newsletter was lost before the mail to " + reader);
			}
			this.mailer.send("News for " + reader);
		}
	}

}
