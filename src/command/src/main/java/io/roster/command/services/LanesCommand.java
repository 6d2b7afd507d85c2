package io.roster.command.services;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.api.Instances;
import io.roster.command.config.ValueUsage;
import io.roster.command.subcommand.Subcommand;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code roster lanes} command, which lists the lanes and sets their shares of the
 * requests. A lane is a named group of instances, such as a canary, that receives only
 * the requests assigned to it.
 */
@Command(name = "lanes", synopsisSubcommandLabel = "[COMMAND]", addMethodSubcommands = false,
		description = "Show the lanes, with their instances. Send a share of the requests into a lane.")
public final class LanesCommand extends Subcommand implements Callable<Integer> {

	/**
	 * Matches a percentage, including spellings such as "5 %" and "0,5%".
	 */
	private static final Pattern SHARE = Pattern.compile("(\\d{1,3}(?:[.,]\\d{1,2})?)\\h?%");

	private static final Pattern IN_LANE = Pattern.compile(".+@[a-z0-9]([a-z0-9-]{0,38}[a-z0-9])?",
			Pattern.CASE_INSENSITIVE);

	/**
	 * Returns whether a name has the form {@code service@lane}.
	 */
	public static boolean isInLane(String service) {
		return IN_LANE.matcher(service).matches();
	}

	/**
	 * Returns the lower-case lane of a name of the form {@code service@lane}, or
	 * {@code null} if the name has no lane or belongs to another service.
	 */
	public static @Nullable String laneOf(String name, String service) {
		if (!isInLane(name) || !name.substring(0, name.lastIndexOf('@')).equals(service)) {
			return null;
		}
		return name.substring(service.length() + 1).toLowerCase(Locale.ROOT);
	}

	/**
	 * Fetches the lanes in which a service has instances, omitting the instances of other
	 * services. Prints a warning and returns an empty list if the request fails.
	 */
	public static List<JsonObject> readLanesOf(Api api, String service, Terminal terminal) {
		try {
			List<JsonObject> lanes = ValueUsage.objects(api.read("/lanes").requireSuccess(), "lanes");
			for (JsonObject lane : lanes) {
				lane.getArray("instances")
					.removeIf((instance) -> laneOf(((JsonObject) instance).getString("name"), service) == null);
			}
			return lanes.stream().filter((lane) -> !lane.getArray("instances").isEmpty()).toList();
		}
		catch (Failure ex) {
			terminal.printError("lanes are not shown: " + ex.getMessage());
			return List.of();
		}
	}

	/**
	 * Returns whether a lane has a share of the requests although none of its instances
	 * is up.
	 */
	public static boolean hasIdleShare(JsonObject lane) {
		return lane.getDouble("percent") > 0
				&& ValueUsage.objects(lane, "instances").stream().noneMatch(Instances::isUp);
	}

	/**
	 * Returns the lane's share as a percentage without trailing zeros, such as "5%".
	 */
	public static String formatShare(JsonObject lane) {
		return BigDecimal.valueOf(lane.getDouble("percent")).stripTrailingZeros().toPlainString() + "%";
	}

	@Override
	public Integer call() {
		JsonObject found = createApi().read("/lanes").requireSuccess();
		terminal().printJson(found);
		List<List<String>> rows = new ArrayList<>(List.of(List.of("LANE", "SHARE", "SERVICE", "ADDRESS", "STATUS")));
		ValueUsage.objects(found, "lanes").forEach((lane) -> rows.addAll(rows(lane)));
		terminal().printTable(rows);
		return exitCodeAfter(found, terminal().isJson);
	}

	private static List<List<String>> rows(JsonObject lane) {
		List<List<String>> rows = ValueUsage.objects(lane, "instances")
			.stream()
			.map((instance) -> List.of(lane.getString("name"), formatShare(lane), instance.getString("name"),
					Instances.address(instance), ServicesCommand.formatStatus(instance)))
			.toList();
		if (rows.isEmpty()) {
			return List.of(List.of(lane.getString("name"), formatShare(lane), "-", "-", "-"));
		}
		return rows;
	}

	/**
	 * Sets the lane's share of the requests and prints the result, with a note if the
	 * share is positive but no instance is up in the lane.
	 * @throws Failure with {@link Failure#USAGE} if the share is neither 0 nor a number
	 * with a percent sign
	 */
	@Command(description = "Let gateways send a share of their requests into a lane. 0%% ends it at once.")
	void share(@Parameters(paramLabel = "LANE", description = "The name of the lane.") String name,
			@Parameters(paramLabel = "SHARE", description = "Such as 5%% or 0.25%%.") String share,
			@Option(names = "--from", paramLabel = "SHARE",
					description = "Change nothing unless the lane has this share.") @Nullable String from,
			@Option(names = "--why", paramLabel = "REASON",
					description = "The reason, which is recorded with the change.") @Nullable String why) {
		JsonObject body = new JsonObject();
		body.put("percent", Double.valueOf(parsePercent(share)));
		String condition = (from != null) ? "?ifPercent=" + parsePercent(from) : "";
		body.put("reason", why);
		JsonObject lane = createApi().change("PUT", Api.path("/lanes/%s/share", name) + condition, body);
		terminal().printJson(lane);
		String note = hasIdleShare(lane) ? " No instance is up in it: they use the normal instances." : "";
		terminal().print(
				"%s of the requests enter the lane %s.%s".formatted(formatShare(lane), lane.getString("name"), note));
	}

	private static String parsePercent(String share) {
		// The percent sign is required except for 0, because 0.05 could mean 5%.
		String percentage = share.strip().equals("0") ? "0%" : share.strip();
		Matcher number = SHARE.matcher(percentage);
		if (!number.matches()) {
			throw new Failure(Failure.USAGE, "a share is a percentage such as 5% or 0.25%, and not '" + share + "'");
		}
		return number.group(1).replace(',', '.');
	}

}
