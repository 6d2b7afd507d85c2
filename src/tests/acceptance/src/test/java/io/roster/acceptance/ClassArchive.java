package io.roster.acceptance;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import io.roster.ensemble.FreePorts;
import org.jspecify.annotations.Nullable;

/**
 * The classes of Java, Spring and Tomcat as a JVM has them in memory. The tests start
 * some 200 applications, which need not read and parse them. One archive serves all,
 * because it takes as long to write as three starts.
 */
final class ClassArchive {

	private static final Path FOLDER = Repository.root().resolve("src/tests/acceptance/target/class-archives");

	private static final int BOUND_MINUTES = 5;

	private static @Nullable ClassArchive shared;

	private final List<String> libraries;

	private final Path file;

	private ClassArchive(List<String> libraries) {
		this.libraries = libraries;
		this.file = FOLDER.resolve(Integer.toHexString(Objects.hash(libraries, Runtime.version())) + ".jsa");
	}

	/**
	 * Writes the archive at the first call after a change of the libraries.
	 * @param application what is to be started
	 * @return the arguments of {@code java}: with the archive, if the application has all
	 * its libraries
	 */
	static List<String> command(UnpackedJar application) {
		ClassArchive archive = shared();
		if (!application.classPath().containsAll(archive.libraries)) {
			return application.command();
		}
		// An archive serves only class paths that begin as its own.
		Set<String> classPath = new LinkedHashSet<>(archive.libraries);
		classPath.addAll(application.classPath());
		List<String> command = new ArrayList<>(List.of("-XX:SharedArchiveFile=" + archive.file));
		command.addAll(new UnpackedJar(List.copyOf(classPath), application.mainClass()).command());
		return command;
	}

	private static synchronized ClassArchive shared() {
		if (shared == null) {
			UnpackedJar trainer = UnpackedJar.of(Repository.jar("lock-service"));
			List<String> libraries = new ArrayList<>(trainer.classPath());
			for (String other : List.of("src/tests/test-clients/eureka", "src/tests/test-clients/consul")) {
				libraries.retainAll(UnpackedJar.of(Repository.jar(other)).classPath());
			}
			ClassArchive archive = new ClassArchive(libraries);
			archive.writeIfMissing(trainer);
			shared = archive;
		}
		return shared;
	}

	/** Another process of the tests may want it at the same time. */
	private void writeIfMissing(UnpackedJar trainer) {
		try (FileChannel turn = FileChannel.open(Files.createDirectories(FOLDER).resolve("lock"),
				StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
			turn.lock();
			if (!Files.exists(this.file)) {
				write(trainer);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new AssertionError("interrupted while writing " + this.file, ex);
		}
	}

	private void write(UnpackedJar trainer) throws IOException, InterruptedException {
		Path classes = FOLDER.resolve("classes.txt");
		List<String> start = new ArrayList<>(
				List.of("-XX:DumpLoadedClassList=" + classes, "-Dspring.context.exit=onRefresh"));
		start.addAll(trainer.command());
		start.add("--spring.cloud.zookeeper.connect-string=127.0.0.1:" + FreePorts.next());
		java(start);
		Path unfinished = FOLDER.resolve("unfinished.jsa");
		Files.deleteIfExists(unfinished);
		java(List.of("-Xshare:dump", "-XX:SharedClassListFile=" + classes, "-XX:SharedArchiveFile=" + unfinished,
				"-classpath", String.join(File.pathSeparator, this.libraries)));
		Files.move(unfinished, this.file);
	}

	private static void java(List<String> arguments) throws IOException, InterruptedException {
		List<String> command = new ArrayList<>(List.of(Java.executable()));
		command.addAll(RunningApplication.QUICK_START);
		command.addAll(arguments);
		Path log = FOLDER.resolve("log.txt");
		Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
		try {
			if (!process.waitFor(BOUND_MINUTES, TimeUnit.MINUTES) || process.exitValue() != 0) {
				throw new AssertionError("The archive of classes was not written: " + Files.readString(log));
			}
		}
		finally {
			process.destroyForcibly();
		}
	}

}
