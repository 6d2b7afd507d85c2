package io.roster.acceptance.chart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.roster.acceptance.Command;
import io.roster.acceptance.Repository;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An image of {@code ./mvnw -Pimages package}, unpacked into a folder.
 *
 * @param javaArguments the arguments of {@code java} in the entry point, with the paths
 * of the unpacked files
 */
record Image(List<String> javaArguments) {

	static Image unpack(String module, Path folder) throws IOException {
		Path tar = Repository.root().resolve(module).resolve("target/jib-image.tar");
		Path root = Files.createDirectory(folder.resolve("root"));
		extract(tar, folder);
		JsonNode manifest = read(folder.resolve("manifest.json")).get(0);
		for (JsonNode layer : manifest.get("Layers")) {
			extract(folder.resolve(layer.asString()), root);
		}
		Path classPath = root.resolve("app/jib-classpath-file");
		Files.writeString(classPath, relocate(Files.readString(classPath), root));
		JsonNode entryPoint = read(folder.resolve(manifest.get("Config").asString())).at("/config/Entrypoint");
		return new Image(entryPoint.valueStream().skip(1).map((word) -> relocate(word.asString(), root)).toList());
	}

	private static String relocate(String paths, Path root) {
		return paths.replace("/app/", root + "/app/");
	}

	/** Keeps the times of the files, which Java compares with the class archive. */
	private static void extract(Path tar, Path folder) throws IOException {
		Command.run("tar --warning=no-unknown-keyword -C " + folder + " -xf " + tar);
	}

	private static JsonNode read(Path file) {
		return JsonMapper.shared().readTree(file);
	}

}
