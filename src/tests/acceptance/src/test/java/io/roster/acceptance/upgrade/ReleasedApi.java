package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import io.roster.acceptance.JavaApi;

/**
 * The {@link JavaApi} of the last release. Its class files are recorded, so that a
 * comparison does not have to build the release.
 */
final class ReleasedApi {

	private ReleasedApi() {
	}

	static Set<String> types() throws IOException {
		return new TreeSet<>(Files.readAllLines(list()));
	}

	/**
	 * Returns the archive of the listed types, with their nested types and supertypes.
	 */
	static Path classes() {
		return Release.last().folder().resolve("java-api.zip");
	}

	private static Path list() {
		return Release.last().folder().resolve("java-api.txt");
	}

	static void record(Build released, Path emptyFolder) throws IOException {
		Set<String> types = JavaApi.types(released.root());
		Map<String, byte[]> classesByName = readClasses(released);
		for (String name : Set.copyOf(classesByName.keySet())) {
			String topLevelType = name.replaceFirst("\\$.*", "").replace('/', '.');
			if (types.contains(topLevelType)) {
				moveWithSupertypes(name, classesByName, emptyFolder);
			}
		}
		Files.write(list(), types);
		Archive.pack(emptyFolder, classes());
	}

	private static Map<String, byte[]> readClasses(Build build) throws IOException {
		Map<String, byte[]> classesByName = new HashMap<>();
		for (String module : JavaApi.MODULES) {
			try (ZipFile jar = new ZipFile(build.jar(module).toFile())) {
				for (ZipEntry entry : Collections.list(jar.entries())) {
					if (entry.getName().endsWith(".class")) {
						classesByName.put(entry.getName().replace(".class", ""),
								jar.getInputStream(entry).readAllBytes());
					}
				}
			}
		}
		return classesByName;
	}

	private static void moveWithSupertypes(String name, Map<String, byte[]> classesByName, Path folder)
			throws IOException {
		byte[] content = classesByName.remove(name);
		if (content == null) {
			return;
		}
		Path file = folder.resolve(name + ".class");
		Files.createDirectories(file.getParent());
		Files.write(file, content);
		ClassModel type = ClassFile.of().parse(content);
		moveWithSupertypes(type.superclass().orElseThrow().asInternalName(), classesByName, folder);
		for (var implemented : type.interfaces()) {
			moveWithSupertypes(implemented.asInternalName(), classesByName, folder);
		}
	}

}
