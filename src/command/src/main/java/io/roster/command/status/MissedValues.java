package io.roster.command.status;

import java.util.ArrayList;
import java.util.List;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.config.ValueUsage;
import io.roster.command.terminal.Names;
import io.roster.command.terminal.ProblemMessage;

/**
 * The part of {@code roster status} that covers the instances that have started without
 * stored values, and may still use other ones.
 *
 * @param json the field {@code missed} of the list of configured applications
 */
record MissedValues(JsonObject json) {

	/**
	 * Returns a message for each of the first applications, and one for all others.
	 */
	List<ProblemMessage> describe(int limit) {
		List<JsonObject> applications = ValueUsage.objects(this.json, "applications");
		List<ProblemMessage> problems = new ArrayList<>();
		applications.stream().limit(limit).map(MissedValues::describeApplication).forEach(problems::add);
		List<String> others = applications.stream().skip(limit).map((each) -> each.getString("name")).toList();
		if (!others.isEmpty()) {
			problems.add(new ProblemMessage("More applications have started without stored values.",
					"Restart " + Names.abbreviated(others, this.json.getInt("count") - limit) + "."));
		}
		return problems;
	}

	private static ProblemMessage describeApplication(JsonObject application) {
		int count = application.getInt("instanceCount");
		String subject = (count == 1) ? "1 instance has" : count + " instances have";
		List<String> instances = Api.texts(application, "instances");
		String pronoun = (count == 1) ? "it" : "them";
		String restarted = instances.isEmpty() ? pronoun : Names.abbreviated(instances, count);
		String keys = Names.abbreviated(Api.texts(application, "keys"), application.getInt("keyCount"));
		return new ProblemMessage("%s: %s started without stored values. Restart %s."
			.formatted(application.getString("name"), subject, restarted),
				"Other values may still be in use for " + keys + ".");
	}

}
