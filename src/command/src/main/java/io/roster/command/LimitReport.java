package io.roster.command;

import java.util.List;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.terminal.Failure;

/** What {@code roster status} says of the limits of ZooKeeper. */
record LimitReport(List<String> warnings, List<String> unknown) {

	static LimitReport read(Api api) {
		try {
			JsonObject limits = api.read("/ensemble/limits").requireFound(CallReport.OLD_SERVER).require();
			return new LimitReport(
					limits.getArray("near").stream().map((text) -> text + " See 'Run many applications'.").toList(),
					limits.getArray("unknown").stream().map(String::valueOf).toList());
		}
		catch (Failure ex) {
			return new LimitReport(List.of(), List.of(String.valueOf(ex.getMessage())));
		}
	}

}
