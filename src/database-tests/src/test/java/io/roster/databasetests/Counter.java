package io.roster.databasetests;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** A row with a token of its own, mapped as the manual says. */
@Entity
class Counter {

	@Id
	String id = "";

	long total;

	@Column(updatable = false)
	long lastToken;

}
