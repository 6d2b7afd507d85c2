package io.roster.quickstart;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The folder of a demo, which contains the members' data, a log for each process, and a
 * {@code run} subfolder for files that are only needed while the demo is running.
 *
 * @param root the path of the folder, which is also the working directory of all demo
 * processes
 */
record DemoFolder(Path root) {

	/**
	 * The path of the demo's lock file, relative to the root.
	 */
	static final String LOCK_FILE = "run/demo.lock";

	/**
	 * The path of the bike database, relative to the root. H2 appends a file extension.
	 */
	static final String BIKES = "run/bikes";

	/**
	 * Returns the demo folder at the given path, creating its {@code run} and
	 * {@code logs} subfolders if necessary.
	 */
	static DemoFolder open(Path root) throws IOException {
		Path absolute = root.toAbsolutePath().normalize();
		Files.createDirectories(absolute.resolve("run"));
		Files.createDirectories(absolute.resolve("logs"));
		return new DemoFolder(absolute);
	}

	Path lockFile() {
		return this.root.resolve(LOCK_FILE);
	}

	/**
	 * Returns the file {@code run/<process>.pid}, which need not exist.
	 */
	PidFile pidFile(String process) {
		return new PidFile(this.root.resolve("run").resolve(process + ".pid"));
	}

	/**
	 * Returns the path of {@code run/ports.properties}.
	 */
	Path portsFile() {
		return this.root.resolve("run").resolve("ports.properties");
	}

	Path logs() {
		return this.root.resolve("logs");
	}

	/**
	 * Returns the path of {@code logs/<process>.log}.
	 */
	Path log(String process) {
		return logs().resolve(process + ".log");
	}

	/**
	 * Deletes the bike database, so that the demo starts without rentals.
	 */
	void deleteBikeDatabase() throws IOException {
		deleteAll(this.root.resolve("run"), Path.of(BIKES).getFileName() + ".*.db");
	}

	/**
	 * Deletes the entries directly in the folder whose names match the glob, without
	 * recursing.
	 */
	static void deleteAll(Path folder, String glob) throws IOException {
		try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, glob)) {
			for (Path file : found) {
				Files.delete(file);
			}
		}
	}

	/**
	 * Renames each {@code .log} file to {@code .log.1}, replacing the logs of the run
	 * before.
	 */
	void rotateLogs() throws IOException {
		try (DirectoryStream<Path> found = Files.newDirectoryStream(logs(), "*.log")) {
			for (Path log : found) {
				Files.move(log, log.resolveSibling(log.getFileName() + ".1"), StandardCopyOption.REPLACE_EXISTING);
			}
		}
	}

	/**
	 * Returns the path of a file in the folder of the unpacked programs.
	 */
	Path program(String file) {
		return this.root.resolve("programs").resolve(file);
	}

	/**
	 * Returns the path of the data directory {@code member-<id>}, without creating it.
	 */
	Path memberData(int id) {
		return this.root.resolve("member-" + id);
	}

}
