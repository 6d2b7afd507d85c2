package io.roster.command;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Lists the locks in use, or the queue of one.
 */
@Command(name = "locks", description = "List the locks in use, or the holders and waiters of one.")
final class LocksCommand extends Subcommand implements Callable<Integer> {

	@Parameters(arity = "0..1", paramLabel = "LOCK", description = "The name of a lock.")
	@Nullable String lock;

	@Override
	public Integer call() {
		String path = (this.lock != null) ? Api.path("/lock-service/locks/%s", this.lock) : "/lock-service/locks";
		JsonObject found = api().read(path).require();
		terminal().printJson(found);
		List<List<String>> rows = new ArrayList<>();
		if (this.lock != null) {
			rows.add(List.of("", "OWNER", "SINCE", "LEASE"));
			places(found, "holders", "holds", rows);
			places(found, "waiters", "waits", rows);
		}
		else {
			rows.add(List.of("LOCK", "HOLDER", "HELD FOR", "WAITERS", "LONGEST WAIT"));
			Api.entries(found, "locks")
				.stream()
				.filter((one) -> one.getInt("holders") + one.getInt("waiters") > 0)
				.forEach((one) -> rows.add(List.of(one.getString("name"), one.getString("holder", "?"),
						span(one, "heldMs"), Integer.toString(one.getInt("waiters")), span(one, "waitingMs"))));
		}
		if (rows.size() == 1) {
			terminal().print((this.lock != null) ? "Nobody holds " + this.lock + "." : "Nobody holds a lock.");
		}
		else {
			terminal().printTable(rows);
		}
		JsonObject all = found.getObject("all");
		if (all != null && all.getInt("locks") > rows.size() - 1) {
			terminal().print("%d of %d locks, those with the longest waits. For another one: roster locks NAME"
				.formatted(rows.size() - 1, all.getInt("locks")));
		}
		return exitCodeAfter(found, terminal().isJson);
	}

	private static void places(JsonObject lock, String field, String word, List<List<String>> rows) {
		Api.entries(lock, field)
			.forEach((one) -> rows
				.add(List.of(word + (one.isString("revoked") ? ", revoked" : ""), one.getString("owner", "?"),
						span(one, "sinceMs"), one.getString("lease", one.getString("node", "")))));
	}

	private static String span(JsonObject from, String field) {
		return from.has(field) ? Terminal.span(Duration.ofMillis(from.getLong(field))) : "";
	}

}
