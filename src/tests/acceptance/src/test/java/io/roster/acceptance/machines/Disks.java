package io.roster.acceptance.machines;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

import io.roster.acceptance.Command;

/**
 * Gives each machine a small file system of its own, a tmpfs, and changes what is on it.
 * Needs Linux and root.
 */
final class Disks implements AutoCloseable {

	private static final String OTHER_FILES = "other-files";

	private final List<Path> mounted = new CopyOnWriteArrayList<>();

	private final Thread hook = new Thread(this::unmount, "disks-removal");

	Disks() {
		Runtime.getRuntime().addShutdownHook(this.hook);
	}

	static boolean available() {
		return "Linux".equals(System.getProperty("os.name")) && "root".equals(System.getProperty("user.name"));
	}

	void mount(Machine machine) throws IOException {
		Path disk = Files.createDirectories(disk(machine));
		run("mount -t tmpfs -o size=512m roster-test '%s'", disk);
		this.mounted.add(disk);
	}

	private static Path disk(Machine machine) {
		return Objects.requireNonNull(machine.dataDir().getParent());
	}

	/** Fills the disk with another file, up to its last byte. */
	void fill(Machine machine) {
		Path disk = disk(machine);
		if (!this.mounted.contains(disk)) {
			throw new IllegalStateException(machine + " has no disk of its own");
		}
		// cat ends with an error when the disk is full.
		run("! cat /dev/zero > '%s' 2> /dev/null", disk.resolve(OTHER_FILES));
	}

	void free(Machine machine) {
		delete(disk(machine).resolve(OTHER_FILES));
	}

	/** Deletes the whole data directory. */
	void erase(Machine machine) {
		delete(machine.dataDir());
	}

	/** Deletes only ZooKeeper's files, as the manual's remedies do. */
	void eraseZooKeepersFiles(Machine machine) {
		delete(machine.dataDir().resolve("version-2"));
	}

	/** Copies the data directory to a new folder. */
	void save(Machine machine, Path copy) {
		copy(machine.dataDir(), copy);
	}

	/** Replaces the data directory with a copy of a folder. */
	void replace(Machine machine, Path source) {
		erase(machine);
		copy(source, machine.dataDir());
	}

	/** ZooKeeper's transaction logs are mostly holes, which must not take up room. */
	private static void copy(Path source, Path target) {
		run("cp -a --sparse=always '%s' '%s'", source, target);
	}

	private static void delete(Path path) {
		run("rm -rf '%s'", path);
	}

	private static void run(String command, Object... paths) {
		try {
			Command.run(command.formatted(paths));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private void unmount() {
		for (Path disk : this.mounted) {
			run("umount --lazy '%s'", disk);
			this.mounted.remove(disk);
		}
	}

	@Override
	public void close() {
		unmount();
		Runtime.getRuntime().removeShutdownHook(this.hook);
	}

}
