package io.roster.quickstart;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Unpacks the executable jars of the applications and of this program, because a JVM
 * starts faster without jars in a jar, and because a build replaces the jars while the
 * demo runs. The programs share their libraries. For each program there is a file with
 * the arguments of {@code java}.
 */
final class UnpackedJar {

	/** A file with the class path that the applications share. */
	static final String SHARED = "shared";

	/** The classes that an application has loaded. */
	static final String CLASS_LIST = "classes.txt";

	/** See {@link ClassArchive}. */
	static final String CLASS_ARCHIVE = "classes.jsa";

	private static final String TETHER = "tether.jar";

	/**
	 * Spring Cloud looks for Bouncy Castle at each start, and uses it only for properties
	 * that are encrypted with RSA. Java reads the signatures of its 6,000 files first.
	 */
	private static final String UNUSED = "/bcprov-";

	private final DemoFolder folder;

	private UnpackedJar(DemoFolder folder) {
		this.folder = folder;
	}

	/**
	 * Unpacks the programs, unless the demo's folder holds the same build of them for the
	 * same Java.
	 * @param jars the executable jar of each program
	 */
	static void unpack(Map<String, Path> jars, DemoFolder folder) throws IOException {
		Path version = folder.program("version");
		String built = checksum(jars.values()) + " " + System.getProperty("java.home") + " " + Runtime.version();
		if (Files.exists(version) && Files.readString(version).equals(built)) {
			return;
		}
		DemoFolder.deleteAll(Files.createDirectories(version.getParent()), "*");
		new UnpackedJar(folder).unpack(jars);
		Files.writeString(version, built);
	}

	/** Builds are reproducible, so that the time of a file says nothing. */
	private static long checksum(Collection<Path> jars) throws IOException {
		long sum = 0;
		for (Path jar : jars) {
			try (ZipFile content = new ZipFile(jar.toFile())) {
				sum += content.stream().mapToLong(ZipEntry::getCrc).sum();
			}
		}
		return sum;
	}

	private void unpack(Map<String, Path> jars) throws IOException {
		Map<String, Set<String>> libraries = new LinkedHashMap<>();
		for (Map.Entry<String, Path> jar : jars.entrySet()) {
			libraries.put(jar.getKey(), libraries(jar.getValue()));
		}
		writeTether();
		Set<String> shared = shared(libraries);
		Files.writeString(this.folder.program(SHARED), "-cp " + String.join(File.pathSeparator, shared));
		for (Map.Entry<String, Path> jar : jars.entrySet()) {
			// The archive is for the applications alone.
			Set<String> classPath = new LinkedHashSet<>(
					jar.getKey().equals(Installation.QUICKSTART) ? Set.of(tether()) : shared);
			classPath.add(relative(ownJar(jar.getKey(), jar.getValue())));
			classPath.addAll(libraries.getOrDefault(jar.getKey(), Set.of()));
			Files.writeString(this.folder.program(jar.getKey()), "-cp " + String.join(File.pathSeparator, classPath)
					+ " " + DemoTether.class.getName() + " " + DemoFolder.LOCK_FILE + " " + mainClass(jar.getValue()));
		}
	}

	/**
	 * What all applications have. Their class paths begin with it, because an archive of
	 * classes serves only class paths that begin as its own.
	 */
	private Set<String> shared(Map<String, Set<String>> libraries) {
		Map<String, Set<String>> applications = new LinkedHashMap<>(libraries);
		applications.remove(Installation.QUICKSTART);
		Set<String> shared = new LinkedHashSet<>(applications.values().iterator().next());
		applications.values().forEach(shared::retainAll);
		shared.add(tether());
		return shared;
	}

	private String tether() {
		return relative(this.folder.program(TETHER));
	}

	/**
	 * Beside the executable jar, Spring Boot's plugin keeps the jar without libraries.
	 */
	private Path ownJar(String module, Path jar) throws IOException {
		return Files.copy(Path.of(jar + ".original"), this.folder.program(module + ".jar"));
	}

	private static String mainClass(Path jar) throws IOException {
		try (JarFile content = new JarFile(jar.toFile())) {
			return content.getManifest().getMainAttributes().getValue("Start-Class");
		}
	}

	private Set<String> libraries(Path jar) throws IOException {
		Set<String> libraries = new LinkedHashSet<>();
		try (JarFile content = new JarFile(jar.toFile())) {
			for (JarEntry entry : Collections.list(content.entries())) {
				if (entry.getName().endsWith(".jar") && !entry.getName().contains(UNUSED)) {
					libraries.add(relative(library(content, entry)));
				}
			}
		}
		return libraries;
	}

	/** Not in the program's own jar, whose other files the applications would find. */
	private void writeTether() throws IOException {
		String entry = DemoTether.class.getName().replace('.', '/') + ".class";
		try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(this.folder.program(TETHER)));
				InputStream tether = Objects.requireNonNull(DemoTether.class.getResourceAsStream("/" + entry))) {
			jar.putNextEntry(new JarEntry(entry));
			tether.transferTo(jar);
		}
	}

	private Path library(JarFile content, JarEntry entry) throws IOException {
		Path library = this.folder.program(entry.getName().substring(entry.getName().lastIndexOf('/') + 1));
		if (!Files.exists(library)) {
			try (InputStream in = content.getInputStream(entry)) {
				Files.copy(in, library);
			}
		}
		return library;
	}

	/** As the processes see it, and without characters that an argument file escapes. */
	private String relative(Path file) {
		return this.folder.root().relativize(file).toString().replace(File.separatorChar, '/');
	}

}
