package io.roster.command.backup;

import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;

import com.grack.nanojson.JsonArray;
import com.grack.nanojson.JsonObject;
import io.roster.command.subcommand.Subcommand;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code roster inspect} command, which verifies a backup without a server.
 */
@Command(name = "inspect", description = "Check a backup, and list its znodes. Needs no server.")
public final class InspectCommand extends Subcommand implements Runnable {

	private final JsonArray paths = new JsonArray();

	@Parameters(index = "0", paramLabel = "FILE", description = "The backup, or - for the standard input.")
	String file = "";

	@Option(names = "--list", description = "Print the bytes and the path of each znode.")
	boolean list;

	@Override
	public void run() {
		BackupSummary backup;
		try (InputStream in = BackupCommand.open(this.file)) {
			backup = BackupSummary.read(in, this::listZnode);
		}
		catch (IOException ex) {
			throw new Failure(Failure.REFUSED, "%s is not a whole backup: %s".formatted(this.file, ex.getMessage()));
		}
		if (backup.znodes() == 0) {
			throw new Failure(Failure.REFUSED, this.file + " has no znodes: the server could not read any");
		}
		printSummary(backup);
		if (backup.isServerSnapshot()) {
			throw new Failure(Failure.REFUSED,
					"this snapshot of a ZooKeeper server lacks the changes in its transaction log");
		}
	}

	private void listZnode(String path, int bytes) {
		if (this.list && terminal().isJson) {
			this.paths.add(path);
		}
		else if (this.list) {
			terminal().print(String.format(Locale.ROOT, "%8d  %s", bytes, Terminal.escape(path)));
		}
	}

	private void printSummary(BackupSummary backup) {
		JsonObject json = new JsonObject();
		json.put("znodes", backup.znodes());
		json.put("lastChange", backup.lastChange().toString());
		if (backup.installedAt() != null) {
			json.put("installedAt", backup.installedAt().toString());
		}
		if (this.list) {
			json.put("paths", this.paths);
		}
		terminal().printJson(json);
		terminal().print(String.format(Locale.ROOT,
				"The checksum is right. The backup has %,d znodes. The newest was written at %s.", backup.znodes(),
				Terminal.formatTime(backup.lastChange())));
	}

}
