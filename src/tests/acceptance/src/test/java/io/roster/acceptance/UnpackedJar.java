package io.roster.acceptance;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * An executable jar whose libraries are unpacked. Without nested jars, an application
 * needs a fifth less processor time to start.
 *
 * @param classPath the application's own classes, and its libraries
 * @param mainClass what starts it
 */
record UnpackedJar(List<String> classPath, String mainClass) {

	/** All applications share it: the path of a library contains its checksum. */
	private static final Path LIBRARIES = Repository.root().resolve("src/tests/acceptance/target/libraries");

	private static final Map<Path, UnpackedJar> UNPACKED = new ConcurrentHashMap<>();

	/** Unpacks an executable jar of Spring Boot at the first call for it. */
	static UnpackedJar of(Path jar) {
		return UNPACKED.computeIfAbsent(jar, UnpackedJar::unpack);
	}

	/** The arguments of {@code java} that start the application. */
	List<String> command() {
		return List.of("-classpath", String.join(File.pathSeparator, this.classPath), this.mainClass);
	}

	private static UnpackedJar unpack(Path jar) {
		// Spring Boot's plugin keeps the jar without libraries.
		List<String> classPath = new ArrayList<>(List.of(jar + ".original"));
		try (JarFile content = new JarFile(jar.toFile())) {
			for (JarEntry entry : Collections.list(content.entries())) {
				if (entry.getName().endsWith(".jar")) {
					classPath.add(library(content, entry).toString());
				}
			}
			return new UnpackedJar(classPath, content.getManifest().getMainAttributes().getValue("Start-Class"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static Path library(JarFile content, JarEntry entry) throws IOException {
		Path folder = Files.createDirectories(LIBRARIES.resolve(Long.toHexString(entry.getCrc())));
		Path library = folder.resolve(Path.of(entry.getName()).getFileName());
		if (!Files.exists(library)) {
			// Another process of the tests may do the same.
			Path unfinished = Files.createTempFile(folder, "unfinished", null);
			try (InputStream in = content.getInputStream(entry)) {
				Files.copy(in, unfinished, StandardCopyOption.REPLACE_EXISTING);
			}
			removeSignature(unfinished);
			// An archive of classes is valid for one size and date of each library.
			Files.setLastModifiedTime(unfinished, FileTime.from(Instant.EPOCH.plusSeconds(1)));
			Files.move(unfinished, library, StandardCopyOption.ATOMIC_MOVE);
		}
		return library;
	}

	/** Java needs a second at each start to check the signature of Bouncy Castle. */
	private static void removeSignature(Path library) throws IOException {
		try (FileSystem content = FileSystems.newFileSystem(library);
				Stream<Path> files = Files.walk(content.getPath("/"), 2)) {
			for (Path file : files.filter((each) -> each.toString().matches("/META-INF/.*\\.(SF|DSA|RSA)")).toList()) {
				Files.delete(file);
			}
		}
	}

}
