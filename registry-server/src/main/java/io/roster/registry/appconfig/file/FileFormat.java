package io.roster.registry.appconfig.file;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;

/**
 * The formats of configuration files.
 */
public enum FileFormat {

	/** As {@code application.yaml}. */
	YAML,

	/** As {@code application.properties}. */
	PROPERTIES;

	private static final Pattern ASSIGNMENT = Pattern.compile("[^\\s:=]++\\s*+=|!");

	private static final int MOST_NODES = 100_000;

	private static final int DEEPEST = 50;

	/** The first line that is no comment decides. */
	static FileFormat of(String text) {
		return text.lines()
			.map(String::strip)
			.filter((line) -> !line.isEmpty() && !line.startsWith("#"))
			.limit(1)
			.anyMatch((line) -> ASSIGNMENT.matcher(line).lookingAt()) ? PROPERTIES : YAML;
	}

	/** Returns a source for each document. */
	List<PropertySource<?>> load(String text) throws IOException {
		ByteArrayResource bytes = new ByteArrayResource(text.getBytes(StandardCharsets.UTF_8));
		if (this == PROPERTIES) {
			return new PropertiesPropertySourceLoader().load("file", bytes, StandardCharsets.UTF_8);
		}
		requireMappings(text);
		return new YamlPropertySourceLoader().load("file", bytes);
	}

	/**
	 * Spring Boot reads any other text as the property {@code document}, and follows
	 * aliases without a limit.
	 */
	private static void requireMappings(String text) {
		LoaderOptions options = new LoaderOptions();
		options.setMaxAliasesForCollections(MOST_NODES);
		int room = MOST_NODES;
		for (Node document : new Yaml(options).composeAll(new StringReader(text))) {
			boolean isEmpty = document instanceof ScalarNode scalar && scalar.getValue().isEmpty();
			if (!isEmpty && !(document instanceof MappingNode)) {
				throw new IllegalArgumentException(
						"line %d is not of the form 'name: value'".formatted(document.getStartMark().getLine() + 1));
			}
			room = roomAfter(document, room, 0);
		}
	}

	private static int roomAfter(Node node, int room, int depth) {
		if (room == 0 || depth > DEEPEST) {
			throw new IllegalArgumentException("it has too many values, or an alias that refers to itself");
		}
		int left = room - 1;
		if (node instanceof MappingNode mapping) {
			for (NodeTuple entry : mapping.getValue()) {
				left = roomAfter(entry.getValueNode(), roomAfter(entry.getKeyNode(), left, depth + 1), depth + 1);
			}
		}
		else if (node instanceof SequenceNode sequence) {
			for (Node element : sequence.getValue()) {
				left = roomAfter(element, left, depth + 1);
			}
		}
		return left;
	}

}
