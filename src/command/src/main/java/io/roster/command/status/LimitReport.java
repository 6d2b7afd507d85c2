package io.roster.command.status;

import java.util.List;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.terminal.Failure;

/**
 * The part of {@code roster status} that covers the limits that fill up and then refuse
 * work.
 *
 * @param warnings a message for each limit that is nearly reached
 * @param unknown descriptions of what could not be checked
 */
record LimitReport(List<String> warnings, List<String> unknown) {

	/**
	 * Fetches the report, and appends a reference to the manual to each warning. An error
	 * is recorded in {@link #unknown()} instead of being thrown.
	 */
	static LimitReport read(Api api) {
		try {
			JsonObject limits = api.read("/ensemble/limits").requireSuccess();
			return new LimitReport(
					limits.getArray("near").stream().map((text) -> text + " See 'Capacity' in the manual.").toList(),
					limits.getArray("unknown").stream().map(String::valueOf).toList());
		}
		catch (Failure ex) {
			return new LimitReport(List.of(), List.of(String.valueOf(ex.getMessage())));
		}
	}

}
