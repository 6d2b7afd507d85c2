package io.roster.command;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Scanner;
import java.util.concurrent.Callable;

import com.grack.nanojson.JsonObject;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Brings back what a backup has.
 */
@Command(name = "restore",
		description = "Bring back the znodes of a backup. First says what changes, and asks. What was created since stays.",
		footer = "Instances and held locks stay as they are, and fencing tokens never fall. An interrupted restore "
				+ "can be repeated.")
final class RestoreCommand implements Callable<Integer> {

	private final Roster roster;

	@Parameters(index = "0", paramLabel = "FILE", description = "The backup, or - for the standard input.")
	String file = "";

	@Parameters(index = "1", arity = "0..1", paramLabel = "PATH",
			description = "Restore only this znode and all below it, such as /config/bikesvc.")
	@Nullable String path;

	@Option(names = "--why", paramLabel = "REASON", description = "The reason, for the console and the change log.")
	@Nullable String why;

	@Option(names = "--dry-run", description = "Only say what would change.")
	boolean dryRun;

	@Option(names = "--yes", description = "Do not ask.")
	boolean yes;

	RestoreCommand(Roster roster) {
		this.roster = roster;
	}

	@Override
	public Integer call() {
		Api api = this.roster.server.api();
		// A refusal in the middle of a large file would look like a lost connection.
		if (!api.get("/caller").getString("role", "").equals("operator")) {
			throw new Failure(Failure.REFUSED, "a restore needs the API key of an operator");
		}
		if (this.file.equals(BackupCommand.STREAM) && !this.yes && !this.dryRun) {
			throw new Failure(Failure.USAGE, "the backup takes the place of your answer. Add --dry-run, or --yes");
		}
		Path backup = this.file.equals(BackupCommand.STREAM) ? readInput() : Path.of(this.file);
		try {
			if (!Files.isReadable(backup) || Files.isDirectory(backup)) {
				throw new Failure(Failure.USAGE, this.file + " cannot be read");
			}
			JsonObject plan = this.yes && !this.dryRun ? null : send(api, backup, true);
			if (plan != null) {
				if (this.dryRun || !changes(plan)) {
					print(plan, "would be");
					return 0;
				}
				ask(plan);
			}
			JsonObject result = send(api, backup, false);
			print(result, "were");
			return (count(result, "refused") == 0) ? 0 : Failure.REFUSED;
		}
		finally {
			if (this.file.equals(BackupCommand.STREAM)) {
				backup.toFile().delete();
			}
		}
	}

	private static Path readInput() {
		try {
			Path backup = Files.createTempFile("roster-", ".snapshot");
			// Only its owner may read this file. Files.copy would replace it.
			try (OutputStream out = Files.newOutputStream(backup)) {
				System.in.transferTo(out);
			}
			return backup;
		}
		catch (IOException ex) {
			throw new Failure(Failure.REFUSED, "the standard input cannot be read: " + ex);
		}
	}

	private JsonObject send(Api api, Path backup, boolean isDryRun) {
		String call = "/ensemble/restore?dryRun=" + isDryRun
				+ ((this.path != null) ? Api.path("&path=%s", this.path) : "")
				+ ((this.why != null) ? Api.path("&reason=%s", this.why) : "");
		return api.transfer("POST", call, (connection) -> SnapshotFile.send(connection, backup));
	}

	private static boolean changes(JsonObject plan) {
		return count(plan, "created") + count(plan, "changed") > 0 || plan.getBoolean("otherEnsemble");
	}

	private static int count(JsonObject plan, String znodes) {
		return plan.getObject(znodes).getInt("count");
	}

	private void ask(JsonObject plan) {
		print(plan, "will be");
		this.roster.terminal.print("Restore them? Type yes:");
		String answer = new Scanner(System.in, StandardCharsets.UTF_8).useDelimiter("\\R")
			.tokens()
			.findFirst()
			.orElse("");
		if (!answer.strip().equalsIgnoreCase("yes")) {
			throw new Failure(Failure.REFUSED, "nothing was changed. Without a question: --yes");
		}
	}

	private void print(JsonObject result, String tense) {
		if (this.roster.json) {
			this.roster.terminal.printJson(result);
			return;
		}
		this.roster.terminal
			.print(String.format(Locale.ROOT, "The backup has %,d znodes. The newest was written at %s.",
					result.getInt("znodes"), Terminal.time(result.getString("lastChange"))));
		if (result.getBoolean("otherEnsemble")) {
			this.roster.terminal.print("It is of another ensemble, so the fencing tokens %s raised.".formatted(tense));
		}
		list(result.getObject("created"), tense + " created");
		list(result.getObject("changed"), tense + " changed, and lose what was written since");
		list(result.getObject("refused"), "cannot be written, because Roster's ZooKeeper user may not");
		if (!changes(result) && count(result, "refused") == 0) {
			this.roster.terminal.print("All of them are as in the backup.");
		}
	}

	private void list(JsonObject znodes, String what) {
		int count = znodes.getInt("count");
		if (count > 0) {
			this.roster.terminal.print(String.format(Locale.ROOT, "%,d %s:", count, what));
			znodes.getArray("paths")
				.stream()
				.limit(count > 20 ? 10 : 20)
				.forEach((path) -> this.roster.terminal.print("  " + Terminal.shown(path.toString())));
			if (count > 20) {
				this.roster.terminal.print("  …");
			}
		}
	}

}
