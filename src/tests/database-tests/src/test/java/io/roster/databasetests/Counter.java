package io.roster.databasetests;

import java.util.ArrayList;
import java.util.List;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** A row with a token of its own, mapped as every other column. */
@Entity
class Counter {

	@Id
	String id = "";

	long total;

	long lastToken;

	@ElementCollection
	List<String> notes = new ArrayList<>();

}
