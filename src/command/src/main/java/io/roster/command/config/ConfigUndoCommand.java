package io.roster.command.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import com.grack.nanojson.JsonObject;
import io.roster.command.subcommand.Subcommand;
import io.roster.command.terminal.Failure;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code roster config undo} command, which restores the values that a step replaced.
 * The server computes the changes, and writes them atomically.
 */
@Command(name = "undo", description = "Undo a step: all the values that were written together, or none.", footer = { "",
		"Changed values return, new ones are deleted, and deleted ones come back, in all profiles that the step "
				+ "wrote. The command changes nothing if a value was written again since, or if the history "
				+ "may be incomplete. An undo is a new step, so a second undo without VERSION undoes the first. "
				+ "At a terminal and without VERSION, the command asks before it undoes an undo or a rollback. "
				+ "To delete more than half of the values, it needs --force, or a yes at a terminal. "
				+ "If the undo would leave a gap in a list, it needs --close-gaps or --force." })
final class ConfigUndoCommand extends Subcommand implements Callable<Integer> {

	@Parameters(index = "0", paramLabel = "APPLICATION", description = ConfigCommand.APPLICATION)
	private String application = "";

	@Parameters(index = "1", arity = "0..1", paramLabel = "VERSION",
			description = "The step, as 'roster config history APPLICATION' shows it. By default the latest.")
	private @Nullable String version;

	@Option(names = "--force",
			description = "Let the undo delete more than half of the application's values, or leave a gap in a list.")
	private boolean force;

	@Option(names = "--close-gaps",
			description = "Move the later elements of a list up, where the undo would leave a gap.")
	private boolean closeGaps;

	@Mixin
	private final WriteOptions options = new WriteOptions();

	/**
	 * Prints the step and the changes that undo it. Unless this is a dry run, then writes
	 * the changes and waits for the running instances to report their use.
	 */
	@Override
	public Integer call() {
		if (this.version != null) {
			ConfigReversal.requireNumber(this.version);
		}
		ConfigReversal undo = new ConfigReversal(terminal(), createApi(), this.options, this.application, "undo");
		ConfigDiff diff = undo.preview(this.version, this.closeGaps, "Undo of ");
		JsonObject step = diff.json().getObject("step");
		if (!diff.hasChanges()) {
			terminal().printError("warning: this step has changed no value. For an earlier value, "
					+ "see: roster config history APPLICATION KEY");
		}
		findWarnings(diff, step).forEach((warning) -> terminal().printError("warning: " + warning));
		if (!this.options.dryRun) {
			confirm(diff, step);
		}
		return undo.finish(diff, toRequest(diff.json()));
	}

	private Map<String, Object> toRequest(JsonObject preview) {
		Map<String, Object> request = new HashMap<>();
		// Names the step of the preview, because another step may be the latest by now.
		request.put("version", preview.getObject("step").getString("version"));
		if (this.closeGaps) {
			request.put("closeGaps", true);
		}
		return request;
	}

	private static List<String> gapsOf(ConfigDiff diff) {
		return ValueUsage.objects(diff.json(), "gaps").stream().map((gap) -> {
			String profile = gap.has("profile") ? " in " + gap.getString("profile") : "";
			return gap.getString("key") + profile;
		}).toList();
	}

	private static List<String> findWarnings(ConfigDiff diff, JsonObject step) {
		List<String> warnings = new ArrayList<>();
		JsonObject reversal = step.getObject("reversal");
		if (reversal != null) {
			warnings.add("this step is itself %s, so the values that it has replaced come back"
				.formatted(ConfigSteps.isUndo(reversal) ? "an undo" : "a rollback"));
		}
		if (diff.json().getBoolean("deletesMost")) {
			warnings.add("the undo deletes " + ConfigReversal.describeDeletions(diff));
		}
		for (String gap : gapsOf(diff)) {
			warnings.add("the undo leaves a gap at %s, and applications refuse a list with a gap".formatted(gap));
		}
		return warnings;
	}

	private void confirm(ConfigDiff diff, JsonObject step) {
		if (!gapsOf(diff).isEmpty() && !this.force) {
			throw new Failure(Failure.REFUSED, "nothing was changed, because the undo would leave a gap in a list. "
					+ "To move the later elements up, add --close-gaps. To leave the gap, add --force");
		}
		String number = step.getString("version");
		if (diff.json().getBoolean("deletesMost") && !this.force) {
			String refusal = "nothing was changed, because the undo would delete %s. If that is intended, add --force"
				.formatted(ConfigReversal.describeDeletions(diff));
			if (!terminal().isInteractive()) {
				throw new Failure(Failure.REFUSED, refusal);
			}
			ask(number, refusal);
		}
		else if (step.getObject("reversal") != null && this.version == null && terminal().isInteractive()) {
			ask(number, "nothing was changed. To skip the question, name the step: roster config undo %s %s"
				.formatted(this.application, number));
		}
	}

	private void ask(String step, String refusal) {
		try {
			terminal().requireYes("Undo step " + step + "?", System.in);
		}
		catch (Failure ex) {
			throw new Failure(ex.exitCode(), refusal);
		}
	}

}
