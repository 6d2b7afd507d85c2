package io.roster.quickstart;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What there is to be started: the applications' executable jars, and this program's own,
 * which also runs the members.
 *
 * @param home the project's folder
 * @param self the arguments of {@code java} that start this program
 */
record Installation(Path home, List<String> self) {

	/** The name of this program beside the names of the applications' modules. */
	static final String QUICKSTART = "roster-quickstart";

	private static final String OWN_JAR = "src/quickstart/target/" + QUICKSTART + ".jar";

	/**
	 * Finds it.
	 * @param home the project's folder
	 * @throws DemoException if this program has not been packaged
	 */
	static Installation in(Path home) {
		Path absolute = home.toAbsolutePath().normalize();
		Path jar = absolute.resolve(OWN_JAR);
		if (!Files.exists(jar)) {
			throw notBuilt(jar, absolute);
		}
		return new Installation(absolute, List.of("-jar", jar.toString()));
	}

	/** The executable jar of this program. */
	Path quickstart() {
		return this.home.resolve(OWN_JAR);
	}

	/** The project in which the jar that is running was built, or the current one. */
	static Path defaultHome() {
		String first = System.getProperty("java.class.path", "").split(File.pathSeparator, 2)[0];
		Path jar = Path.of(first).toAbsolutePath().normalize();
		return jar.endsWith(OWN_JAR) ? jar.resolve("../../../..").normalize() : Path.of("").toAbsolutePath();
	}

	/**
	 * The executable jar of an application.
	 * @throws DemoException if there is not exactly one
	 */
	Path application(String module) {
		Path target = this.home.resolve(module).resolve("target");
		List<Path> jars = new ArrayList<>();
		if (Files.isDirectory(target)) {
			try (DirectoryStream<Path> found = Files.newDirectoryStream(target, module + "-*.jar")) {
				found.forEach(jars::add);
			}
			catch (IOException ex) {
				throw new DemoException("Cannot read " + target + ": " + ex.getMessage(), ex);
			}
		}
		if (jars.isEmpty()) {
			throw notBuilt(target.resolve(module + "-*.jar"), this.home);
		}
		if (jars.size() > 1) {
			throw new DemoException("Which jar is the application? " + jars + ": run ./mvnw clean package");
		}
		return jars.get(0);
	}

	private static DemoException notBuilt(Path missing, Path home) {
		return new DemoException("There is no " + missing + ": run ./mvnw -DskipTests package in " + home
				+ ", or name the project's folder by --home");
	}

}
