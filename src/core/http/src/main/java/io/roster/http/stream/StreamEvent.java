package io.roster.http.stream;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * A server-sent event.
 *
 * @param name the value of the {@code event:} field
 * @param id the value of the {@code id:} field, which a reconnecting client sends to
 * identify the last event it received, or {@code null} for an event that changes nothing
 * @param data the supplier of the {@code data:} field, which is invoked and serialized as
 * JSON just before the event is written
 */
public record StreamEvent(String name, @Nullable String id, Supplier<?> data) {

	/**
	 * The terminator that follows the data of an event.
	 */
	static final String END = "\n\n";

	/**
	 * Returns the text of the event up to and including {@code data:}. The event is
	 * formatted here because Spring 7.1 writes a space after {@code data:}, and the
	 * format of the streams must not depend on the version of Spring.
	 */
	String prefix() {
		String line = (this.id != null) ? "id:" + this.id + "\n" : "";
		return "event:" + this.name + "\n" + line + "data:";
	}

}
