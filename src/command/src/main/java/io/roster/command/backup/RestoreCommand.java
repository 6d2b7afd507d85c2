package io.roster.command.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;

import com.grack.nanojson.JsonArray;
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
 * The {@code roster restore} command, which restores znodes from a backup.
 */
@Command(name = "restore",
		description = "Bring back the znodes of a backup. First says what changes, and asks. What was created since stays, except in a restored list.",
		footer = {
				"Held locks stay as they are. Of the instances, only those with a health check come back. "
						+ "A restore without a PATH raises the fencing tokens. An interrupted restore can be repeated.",
				"With --json, the plan has \"dryRun\": true, and the result has \"dryRun\": false. A restore that asks prints both. "
						+ "With --yes, it prints only the result." })
public final class RestoreCommand extends Subcommand implements Callable<Integer> {

	@Parameters(index = "0", paramLabel = "FILE",
			description = "The backup, a tar archive of a ZooKeeper member's data, or - for the standard input.")
	String file = "";

	@Parameters(index = "1", arity = "0..1", paramLabel = "PATH",
			description = "Restore only this znode and all below it, such as /config/bikesvc.")
	@Nullable String path;

	@Option(names = "--why", paramLabel = "REASON", description = "The reason, which is recorded with the change.")
	@Nullable String why;

	@Option(names = "--dry-run", description = "Only list all that would change.")
	boolean dryRun;

	@Option(names = "--yes", description = "Do not ask.")
	boolean yes;

	@Option(names = "--partial", description = "Accept a member's snapshot without its transaction log.")
	boolean partial;

	@Override
	public Integer call() {
		Api api = createApi();
		// Check the role first, because a rejection during a large upload would look like
		// a lost connection.
		if (!api.get("/caller").getString("role", "").equals("operator")) {
			throw new Failure(Failure.REFUSED, "a restore needs the API key of an operator");
		}
		if (this.file.equals(BackupCommand.STANDARD_STREAM) && !this.yes && !this.dryRun) {
			throw new Failure(Failure.USAGE,
					"cannot ask for confirmation, because the standard input is the backup. Add --dry-run, or --yes");
		}
		if (Files.isDirectory(Path.of(this.file))) {
			throw new Failure(Failure.USAGE, this.file + " is a folder. Restore a member's data as a tar archive");
		}
		boolean isFile = !this.file.equals(BackupCommand.STANDARD_STREAM) && Files.isRegularFile(Path.of(this.file))
				&& Files.isReadable(Path.of(this.file));
		Path backup = isFile ? Path.of(this.file) : copyToTempFile();
		JsonObject result;
		if (this.yes && !this.dryRun) {
			result = restore(api, backup, null);
		}
		else {
			result = previewAndRestore(api, backup);
		}
		return (count(result, "refused") == 0) ? 0 : Failure.REFUSED;
	}

	/** The backup may be uploaded twice, and a pipe can be read only once. */
	private Path copyToTempFile() {
		try (InputStream in = BackupCommand.open(this.file)) {
			Path backup = Files.createTempFile("roster-", ".snapshot");
			backup.toFile().deleteOnExit();
			// Only the owner can read the temporary file. Files.copy would replace the
			// file and lose these permissions.
			try (OutputStream out = Files.newOutputStream(backup)) {
				in.transferTo(out);
			}
			return backup;
		}
		catch (IOException ex) {
			throw new Failure(Failure.REFUSED, "%s cannot be copied: %s".formatted(this.file, ex));
		}
	}

	private JsonObject previewAndRestore(Api api, Path backup) {
		JsonObject plan = upload(api, backup, true, null);
		if (this.dryRun || !(raisesTokens(plan) || writesZnodes(plan))) {
			// Unless this is a dry run, there is nothing to do, so the plan is also the
			// result.
			print(plan, this.dryRun, "would be");
			return plan;
		}
		print(plan, true, "will be");
		terminal().requireYes("Restore them?", System.in);
		return restore(api, backup, plan.getString("fingerprint"));
	}

	private JsonObject restore(Api api, Path backup, @Nullable String fingerprint) {
		try {
			JsonObject result = upload(api, backup, false, fingerprint);
			print(result, false, "were");
			return result;
		}
		catch (Failure ex) {
			String message = String.valueOf(ex.getMessage());
			if (ex.exitCode() != Failure.UNAVAILABLE || message.contains("broke off")) {
				throw ex;
			}
			throw new Failure(ex.exitCode(), message.replaceFirst("\\.$", "")
					+ ". The restore may be partly done. Repeat the same restore: it writes the rest.");
		}
	}

	private JsonObject upload(Api api, Path backup, boolean isDryRun, @Nullable String fingerprint) {
		String requestPath = "/ensemble/restore?dryRun=" + isDryRun;
		if (this.dryRun) {
			requestPath += "&all=true";
		}
		if (fingerprint != null) {
			requestPath += Api.path("&fingerprint=%s", fingerprint);
		}
		if (this.partial) {
			requestPath += "&partial=true";
		}
		if (this.path != null) {
			requestPath += Api.path("&path=%s", this.path);
		}
		return api.transfer("POST", Api.withReason(requestPath, this.why), (connection) -> upload(connection, backup));
	}

	private static JsonObject upload(HttpURLConnection connection, Path backup) throws IOException {
		connection.setRequestProperty("Content-Type", "application/octet-stream");
		connection.setDoOutput(true);
		connection.setFixedLengthStreamingMode(Files.size(backup));
		try (OutputStream out = connection.getOutputStream()) {
			Files.copy(backup, out);
		}
		return Api.Response.read(connection).requireSuccess();
	}

	private static boolean writesZnodes(JsonObject plan) {
		return count(plan, "created") + count(plan, "changed") + count(plan, "deleted") > 0;
	}

	private static boolean raisesTokens(JsonObject plan) {
		return plan.getBoolean("tokensRaised");
	}

	private static int count(JsonObject plan, String category) {
		return plan.getObject(category, new JsonObject()).getInt("count");
	}

	private void print(JsonObject result, boolean isPlan, String tense) {
		result.put("dryRun", isPlan);
		terminal().printJson(result);
		terminal().print(String.format(Locale.ROOT, "The backup has %,d znodes. The newest was written at %s.",
				result.getInt("znodes"), Terminal.formatTime(result.getString("lastChange"))));
		if (raisesTokens(result)) {
			terminal().print("The fencing tokens %s raised.".formatted(tense));
		}
		result.getArray("installations", new JsonArray())
			.forEach((path) -> terminal().print(Terminal.escape(path
					+ " is another installation, and its data stays as it is. For a team, repeat "
					+ "the restore with this path. Any other needs a restore at its own server, also for its tokens.")));
		printLeftOut(result.getArray("leftOut", new JsonArray()));
		printZnodes(result, "created", tense + " created");
		printZnodes(result, "changed", tense + " changed, and lose what was written since");
		printZnodes(result, "deleted", tense + " deleted, because a list is restored whole");
		printZnodes(result, "refused", "cannot be restored");
		if (!writesZnodes(result) && count(result, "refused") == 0) {
			terminal().print("No znode needs to be written.");
		}
		for (Object path : result.getArray("split", new JsonArray())) {
			terminal().printError("warning: the values of " + Terminal.escape(path.toString())
					+ " do not fit into one transaction. The application can see old and new values mixed during the restore.");
		}
		if (result.getBoolean("logGap", false)) {
			terminal().printError("warning: the archive's transaction log has a gap that no readable snapshot covers. "
					+ "The writes in the gap are missing. If you can, use the archive of another member.");
		}
	}

	private void printLeftOut(JsonArray trees) {
		if (!trees.isEmpty()) {
			terminal().print("Left out, because other programs may use these trees. To restore one, name its path:");
			trees.forEach((path) -> terminal().print("  " + Terminal.escape(path.toString())));
		}
	}

	private void printZnodes(JsonObject result, String category, String description) {
		int count = count(result, category);
		if (count == 0) {
			return;
		}
		terminal().print(String.format(Locale.ROOT, "%,d %s:", count, description));
		JsonArray paths = result.getObject(category).getArray("paths");
		JsonObject reasons = result.getObject("reasons", new JsonObject());
		boolean isRefused = category.equals("refused");
		int limit = (this.dryRun || isRefused) ? count : 20;
		int shown = Math.min(paths.size(), limit);
		for (Object path : paths.subList(0, shown)) {
			String reason = isRefused ? reasons.getString(path.toString()) : null;
			String suffix = (reason != null) ? ": " + reason : "";
			terminal().print("  " + Terminal.escape(path + suffix));
		}
		if (shown < count) {
			terminal().print("  … --dry-run lists all");
		}
	}

}
