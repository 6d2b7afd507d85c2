package io.roster.command.teams;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.subcommand.Subcommand;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code roster teams} command, which lists, adds and removes the teams that share an
 * ensemble, and replaces their passwords.
 */
@Command(name = "teams", synopsisSubcommandLabel = "[COMMAND]", addMethodSubcommands = false,
		description = "Show the teams that share the ensemble, with their use and quota. Add and remove teams.")
public final class TeamsCommand extends Subcommand implements Runnable {

	private static final String WHY = "The reason, which is recorded with the change.";

	private static final Pattern SIZE = Pattern.compile("(\\d{1,9}) ?(B|KB|MB|GB)");

	/**
	 * The size units, in steps of 1,000.
	 */
	private static final List<String> UNITS = List.of("B", "KB", "MB", "GB");

	@Override
	public void run() {
		JsonObject found = createApi().get("/teams");
		terminal().printJson(found);
		List<List<String>> rows = new ArrayList<>(
				List.of(List.of("TEAM", "ZNODES", "MAX ZNODES", "DATA", "MAX DATA", "STATE")));
		for (JsonObject team : Api.entries(found, "teams")) {
			String note = team.getBoolean("replacingPasswords") ? ", replacing passwords" : "";
			rows.add(List.of(team.getString("name"), formatCount(team, "znodes"), formatCount(team, "maxZnodes"),
					formatSize(team, "bytes"), formatSize(team, "maxBytes"), team.getString("state") + note));
		}
		terminal().printTable(rows);
	}

	/**
	 * Adds a team, and prints its quota and its settings including the passwords, or the
	 * server's response with {@code --json}.
	 */
	@Command(description = "Give a team a znode, a quota and two ZooKeeper users. Prints the settings of the team.",
			footer = "The passwords are shown only once.")
	void add(@Parameters(paramLabel = "NAME", description = "Up to 40 characters of a-z, 0-9 and -.") String name,
			@Option(names = "--max-znodes", paramLabel = "NUMBER",
					description = "The quota of znodes. By default 100000.") @Nullable Long maxZnodes,
			@Option(names = "--max-data", paramLabel = "SIZE",
					description = "The quota of data, in KB, MB or GB. By default 100MB.") @Nullable String maxData,
			@Option(names = "--why", paramLabel = "REASON", description = WHY) @Nullable String why) {
		JsonObject body = new JsonObject();
		body.put("name", name);
		body.put("maxZnodes", maxZnodes);
		Long maxBytes = (maxData != null) ? parseSize(maxData) : null;
		body.put("maxBytes", maxBytes);
		body.put("reason", why);
		JsonObject team = createApi().change("POST", "/teams", body);
		if (terminal().isJson) {
			terminal().printJson(team);
			return;
		}
		terminal().print("Added the team %s, with a quota of %s znodes and %s.".formatted(name,
				formatCount(team, "maxZnodes"), formatSize(team, "maxBytes")));
		printResult(team, new TeamSettings(team).text());
	}

	/**
	 * Starts replacing a team's passwords and prints the new ones with instructions. With
	 * {@code --finish}, removes the old passwords instead.
	 * @throws Failure if {@code --force} is set without {@code --finish}, or if the team
	 * does not exist or is defined in the server's properties
	 */
	@Command(description = "Give a team new passwords. The old ones stay valid until --finish.",
			footer = "Until --finish, the command prints the same new passwords.")
	void passwords(@Parameters(paramLabel = "NAME", description = "The name of the team.") String name,
			@Option(names = "--finish", description = "Remove the old passwords.") boolean finish,
			@Option(names = "--force", description = "With --finish: also while processes use them.") boolean force,
			@Option(names = "--why", paramLabel = "REASON", description = WHY) @Nullable String why) {
		if (force && !finish) {
			throw new Failure(Failure.USAGE, "--force needs --finish");
		}
		requireAddedTeam(name, "To replace its password, change that property");
		if (finish) {
			send("DELETE", Api.path("/teams/%s/passwords/old?force=%s", name, force), why);
			String text = "Removed the old passwords of the team " + name + ".";
			if (force) {
				text += " A server of the team that has both passwords puts the old ones back: "
						+ "in that case, remove them there, and replace the passwords again.";
			}
			printResult(Map.of("finished", name), text);
		}
		else {
			JsonObject users = send("POST", Api.path("/teams/%s/passwords", name), why);
			printResult(users, new TeamSettings(users).newPasswordInstructions());
		}
	}

	/**
	 * Deletes a team with all its data, after asking for confirmation unless
	 * {@code --yes} is set. Without {@code --force}, the server refuses while the team's
	 * processes run.
	 * @throws Failure if the user does not confirm, or if the team does not exist or is
	 * defined in the server's properties
	 */
	@Command(description = "Delete all znodes of a team, its quota and its users. Asks first.",
			footer = "An interrupted removal can be repeated.")
	void remove(@Parameters(paramLabel = "NAME", description = "The name of the team.") String name,
			@Option(names = "--force", description = "Remove the team also while its processes run.") boolean force,
			@Option(names = "--yes", description = "Do not ask.") boolean yes,
			@Option(names = "--why", paramLabel = "REASON", description = WHY) @Nullable String why) {
		JsonObject team = requireAddedTeam(name, "To remove it, see 'Several teams' in the documentation");
		if (!yes) {
			String question = "This deletes %s with all instances, locks and configuration in it (znodes: %s). Remove it?"
				.formatted(team.getString("path"), formatCount(team, "znodes"));
			terminal().requireYes(question, System.in);
		}
		// Send the id, because another team may have taken the name while the prompt was
		// open.
		send("DELETE", Api.path("/teams/%s?force=%s&id=%s", name, force, team.getString("id")), why);
		printResult(Map.of("removed", name), "Removed the team " + name + ".");
	}

	private JsonObject requireAddedTeam(String name, String advice) {
		JsonObject team = Api.entries(createApi().get("/teams"), "teams")
			.stream()
			.filter((each) -> name.equals(each.getString("name")))
			.findFirst()
			.orElseThrow(() -> new Failure(Failure.REFUSED, "there is no team " + name + ". See: roster teams"));
		if (team.getString("state").equals("CONFIGURED")) {
			throw new Failure(Failure.REFUSED,
					"the team " + name + " is in roster.zookeeper.teams of registry-server. " + advice);
		}
		return team;
	}

	/** Uses the long timeout of file transfers, because a team may have many znodes. */
	private JsonObject send(String method, String call, @Nullable String why) {
		String path = Api.withReason(call, why);
		return createApi().transfer(method, path, (connection) -> Api.exchange(connection, null)).requireSuccess();
	}

	private void printResult(Map<String, ?> json, String text) {
		terminal().printJson(json);
		text.lines().map(Terminal::escape).forEach(terminal()::print);
	}

	private static long parseSize(String text) {
		Matcher size = SIZE.matcher(text.toUpperCase(Locale.ROOT));
		if (!size.matches()) {
			throw new Failure(Failure.USAGE, "'" + text + "' is not a size such as 500KB, 100MB or 1GB");
		}
		return new BigDecimal(size.group(1)).movePointRight(3 * UNITS.indexOf(size.group(2))).longValueExact();
	}

	private static String formatCount(JsonObject team, String field) {
		return team.has(field) ? String.format(Locale.ROOT, "%,d", team.getLong(field)) : "-";
	}

	private static String formatSize(JsonObject team, String field) {
		if (!team.has(field)) {
			return "-";
		}
		long bytes = team.getLong(field);
		int unit = Math.min(UNITS.size() - 1, (Long.toString(bytes).length() - 1) / 3);
		BigDecimal number = BigDecimal.valueOf(bytes, 3 * unit).round(new MathContext(3));
		return number.stripTrailingZeros().toPlainString() + " " + UNITS.get(unit);
	}

}
