package io.roster.acceptance;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The checkout that is tested, and what the build has left in it.
 */
public final class Repository {

	private Repository() {
	}

	/**
	 * The folder of the root pom.
	 * @return an absolute path
	 */
	public static Path root() {
		Path folder = Path.of("").toAbsolutePath();
		while (folder != null) {
			if (Files.isDirectory(folder.resolve("registry-server")) && Files.exists(folder.resolve("mvnw"))) {
				return folder;
			}
			folder = folder.getParent();
		}
		throw new IllegalStateException("no checkout above " + Path.of("").toAbsolutePath());
	}

	/**
	 * Returns the name of a file in the checkout.
	 * @param file an absolute path, or a path from the root
	 * @return the path from the root, with slashes on every system
	 */
	public static String name(Path file) {
		Path root = root();
		return root.relativize(root.resolve(file)).toString().replace(File.separatorChar, '/');
	}

	/**
	 * The modules of a checkout, without those inside of another module.
	 * @param root the folder of the root pom, also that of a release
	 * @return their folders
	 */
	public static Stream<Path> modules(Path root) {
		return Stream.of("", "src", "src/core", "src/libraries", "src/tests")
			.flatMap((group) -> Stream.ofNullable(root.resolve(group).toFile().listFiles()))
			.flatMap(Stream::of)
			.map(File::toPath)
			.filter((folder) -> Files.exists(folder.resolve("pom.xml")));
	}

	/**
	 * The one jar of a module, besides that of its tests.
	 * @param module the module's folder, such as {@code registry-server}
	 * @return the jar
	 */
	public static Path jar(String module) {
		Path target = root().resolve(module).resolve("target");
		try (Stream<Path> files = Files.list(target)) {
			List<Path> jars = files.map(Path::toString)
				.filter((file) -> file.endsWith(".jar") && !file.endsWith("-tests.jar"))
				.map(Path::of)
				.toList();
			if (jars.size() != 1) {
				throw new IllegalStateException(target + " should hold one jar, and holds " + jars);
			}
			return jars.get(0);
		}
		catch (IOException ex) {
			throw new UncheckedIOException("build first: ./mvnw package", ex);
		}
	}

}
