package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.roster.acceptance.Java;
import io.roster.acceptance.Repository;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A checkout whose modules are built.
 *
 * @param name for the log
 * @param root the folder of the root pom
 */
record Build(String name, Path root) {

	private static final Logger log = LoggerFactory.getLogger(Build.class);

	/** What an installation consists of, and with it all libraries. */
	private static final String MODULES = "registry-server,lock-service,demo-bikesvc,demo-consumer,src/quickstart,"
			+ "src/server,:roster-test";

	/** This checkout. */
	static Build present() {
		return new Build("present", Repository.root());
	}

	/** A release. It is built once, and kept until {@code ./mvnw clean}. */
	static synchronized Build of(Release release) throws IOException, InterruptedException {
		Path checkout = Repository.root().resolve("src/tests/acceptance/target/released").resolve(release.commit());
		Path released = Files.createDirectories(checkout.getParent());
		// Another process of the tests may want the same release.
		try (FileChannel turn = FileChannel.open(released.resolve(release.commit() + ".lock"),
				StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
			turn.lock();
			if (!Files.exists(checkout)) {
				log.info("Building {}", release);
				Path unfinished = Files.createTempDirectory(released, "unfinished-");
				checkOut(release, unfinished);
				// With maven.test.skip, the modules would miss each other's test-jars.
				run(unfinished, "git", "rm", "-rq", "*/src/test/*");
				maven(unfinished, "-DskipTests", "-Denforcer.skip", "-am", "-pl", MODULES, "package");
				Files.move(unfinished, checkout);
			}
		}
		return new Build(release.name(), checkout);
	}

	/** Writes the sources of a release into an empty folder. */
	static void checkOut(Release release, Path folder) throws IOException, InterruptedException {
		run(Repository.root(), "git", "clone", "--quiet", "--shared", "--no-checkout", ".", folder.toString());
		run(folder, "git", "checkout", "--quiet", release.commit());
	}

	/**
	 * Runs Maven in a folder that has its wrapper, with the libraries that are on this
	 * machine.
	 */
	static void maven(Path folder, String... arguments) throws IOException, InterruptedException {
		List<String> command = new ArrayList<>(List.of("./mvnw", "-q", "-B"));
		if (Stream.of(arguments).noneMatch((argument) -> argument.startsWith("-Dmaven.repo.local="))) {
			command.add("-Dmaven.repo.local=" + repository());
		}
		command.addAll(List.of(arguments));
		run(folder, command.toArray(String[]::new));
	}

	/** Maven's local repository. */
	static String repository() {
		return System.getProperty("acceptance.repository");
	}

	/** Not in an archive of the sources, nor in a clone without the history. */
	static boolean knowsTheRelease() throws IOException, InterruptedException {
		if (!Files.exists(Repository.root().resolve(".git"))) {
			// Git may not even be installed.
			return false;
		}
		return new ProcessBuilder("git", "cat-file", "-e", Release.last().commit() + "^{commit}")
			.directory(Repository.root().toFile())
			.redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.DISCARD)
			.start()
			.waitFor() == 0;
	}

	static String run(Path folder, String... command) throws IOException, InterruptedException {
		Process process = new ProcessBuilder(command).directory(folder.toFile())
			.redirectError(ProcessBuilder.Redirect.INHERIT)
			.start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
		if (process.waitFor() != 0) {
			throw new AssertionError(String.join(" ", command) + " failed in " + folder + ": " + output);
		}
		return output;
	}

	/** The folder of a module, by its last name. */
	Path module(String name) {
		return Repository.modules(this.root)
			.filter((folder) -> folder.endsWith(Path.of(name).getFileName()))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException(this.name + " has no module " + name));
	}

	/** The one jar of a module. */
	Path jar(String module) {
		return Repository.jar(module(module).toString());
	}

	/**
	 * The command line that runs a class of this package with the libraries of
	 * demo-bikesvc, which contain the lock client.
	 */
	List<String> java(Class<?> program, List<String> arguments) {
		Path classes = Repository.root().resolve("src/tests/acceptance/target/test-classes");
		List<String> command = new ArrayList<>(List.of(Java.executable(), "-Xmx128m", "-XX:TieredStopAtLevel=1",
				"-Dloader.path=" + classes, "-Dloader.main=" + program.getName(), "-classpath",
				jar("demo-bikesvc").toString(), "org.springframework.boot.loader.launch.PropertiesLauncher"));
		command.addAll(arguments);
		return command;
	}

}
