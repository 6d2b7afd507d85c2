package io.roster.command;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Locale;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.terminal.Failure;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Saves the whole ensemble in a file.
 */
@Command(name = "backup", description = "Save the znodes of the whole ZooKeeper ensemble in a file.",
		footer = "The file has all secrets that applications keep in ZooKeeper. 'roster restore' brings the znodes back.")
final class BackupCommand extends Subcommand implements Runnable {

	/** The standard input or output, as the name of a file. */
	static final String STREAM = "-";

	@Parameters(index = "0", paramLabel = "FILE", description = "The new file, or - for the standard output.")
	String file = "";

	@Option(names = "--partial", description = "Save the backup also if Roster may not read some znodes.")
	boolean partial;

	@Override
	public void run() {
		try {
			print(backUp(this.file.equals(STREAM) ? null : target()));
		}
		catch (IOException ex) {
			throw unwritable(ex);
		}
	}

	/**
	 * Writes beside the target, so that an older backup stays until the new one is whole.
	 */
	private JsonObject backUp(@Nullable Path target) throws IOException {
		// Only its owner may read a temporary file.
		Path part = (target != null) ? Files.createTempFile(target.getParent(), target.getFileName() + "-", ".part")
				: Files.createTempFile("roster-", ".part");
		try {
			part.toFile().deleteOnExit();
			JsonObject saved = receive(part, false);
			move(part, target);
			return saved;
		}
		finally {
			part.toFile().delete();
		}
	}

	/** Opens a backup, which may come from a pipe. */
	static InputStream open(String file) {
		try {
			return file.equals(STREAM) ? System.in : new FileInputStream(file);
		}
		catch (IOException ex) {
			throw new Failure(Failure.USAGE, "%s cannot be read: %s".formatted(file, ex.getMessage()));
		}
	}

	/** The first call never accepts a part, because its refusal names what is missing. */
	private JsonObject receive(Path part, boolean isPartial) {
		JsonObject saved = api().transfer("GET", "/ensemble/backup" + (isPartial ? "?partial=true" : ""),
				(connection) -> receive(connection, part));
		if (saved.has("missing") && !isPartial) {
			terminal().printError(saved.getString("missing"));
			return receive(part, true);
		}
		// A server of an earlier release refuses nothing.
		if (saved.getInt("znodes") == 0 || (saved.getInt("leftOut") > 0 && !this.partial)) {
			throw new Failure(Failure.REFUSED, "Roster's ZooKeeper user may not read all znodes. Check its password. "
					+ "To go on without them, add --partial");
		}
		return saved;
	}

	private JsonObject receive(HttpURLConnection connection, Path part) throws IOException {
		JsonObject saved = new JsonObject();
		if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
			Api.Answer answer = Api.Answer.read(connection);
			try {
				return answer.require();
			}
			catch (Failure ex) {
				if (!this.partial || !answer.body().contains("urn:roster:problem:backup-partial")) {
					throw ex;
				}
				saved.put("missing", String.valueOf(ex.getMessage()).replaceFirst(" To go on without.*", ""));
				return saved;
			}
		}
		try (InputStream in = connection.getInputStream()) {
			save(in, part);
		}
		try (InputStream in = Files.newInputStream(part)) {
			saved.put("bytes", Files.size(part));
			saved.put("znodes", SnapshotFile.read(in, (path, bytes) -> {
			}).znodes());
		}
		saved.put("leftOut", connection.getHeaderFieldInt("Roster-Left-Out", 0));
		return saved;
	}

	/**
	 * The data is on the disk before it replaces a file. A full disk is no fault of the
	 * server.
	 */
	private void save(InputStream in, Path part) throws IOException {
		byte[] buffer = new byte[64 * 1024];
		try (FileOutputStream out = new FileOutputStream(part.toFile())) {
			for (int read = 0; read >= 0;) {
				read = in.read(buffer);
				try {
					if (read >= 0) {
						out.write(buffer, 0, read);
					}
					else {
						out.getFD().sync();
					}
				}
				catch (IOException ex) {
					throw unwritable(ex);
				}
			}
		}
	}

	/** Not a link to it, which would be replaced. */
	private Path target() throws IOException {
		Path target = Path.of(this.file).toAbsolutePath();
		if (this.file.endsWith("/")
				|| (Files.exists(target, LinkOption.NOFOLLOW_LINKS) && !Files.isRegularFile(target))) {
			throw new Failure(Failure.USAGE, this.file + " is no file");
		}
		return Files.exists(target) ? target.toRealPath() : target;
	}

	private static void move(Path part, @Nullable Path target) throws IOException {
		if (target != null) {
			Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
			return;
		}
		try (OutputStream out = new FileOutputStream(FileDescriptor.out)) {
			Files.copy(part, out);
		}
	}

	private Failure unwritable(IOException failure) {
		return new Failure(Failure.REFUSED, "%s cannot be written: %s".formatted(this.file,
				(failure instanceof NoSuchFileException) ? "its folder does not exist" : failure));
	}

	private void print(JsonObject saved) {
		String text = String.format(Locale.ROOT, "Saved %,d znodes (%,d KB)%s.", saved.getInt("znodes"),
				saved.getLong("bytes") / 1024 + 1, (saved.getInt("leftOut") > 0) ? ", a part of the ensemble" : "");
		if (this.file.equals(STREAM)) {
			terminal().err.println(text);
		}
		else {
			terminal().printJson(saved);
			terminal().print(text);
		}
	}

}
