package io.roster.http.stream;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * One server-sent event.
 *
 * @param name its {@code event:}
 * @param id its {@code id:}, with which a reader that comes back says what it has seen;
 * {@code null} for an event that changes nothing
 * @param data its {@code data:}, made when it is about to be written, as JSON
 */
public record StreamEvent(String name, @Nullable String id, Supplier<?> data) {

	/** What follows the data. */
	static final String END = "\n\n";

	/**
	 * What stands before the data. Spring 7.1 writes a space behind {@code data:}.
	 * Readers of earlier releases expect none, and so the event is put together here.
	 */
	String beginning() {
		String line = (this.id != null) ? "id:" + this.id + "\n" : "";
		return "event:" + this.name + "\n" + line + "data:";
	}

}
