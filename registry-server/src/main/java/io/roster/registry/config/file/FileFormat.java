package io.roster.registry.config.file;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

import io.roster.http.problem.InvalidRequestException;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.util.Assert;

/**
 * The formats of configuration files.
 */
public enum FileFormat {

	/**
	 * The format of {@code application.yaml}.
	 */
	YAML,

	/**
	 * The format of {@code application.properties}.
	 */
	PROPERTIES;

	private static final Pattern ASSIGNMENT = Pattern.compile("[^\\s:=]++\\s*+=|!");

	private static final Pattern MALFORMED_ESCAPE = Pattern.compile("\\\\u(?!\\p{XDigit}{4})");

	static final int MAX_NODES = 100_000;

	private static final int MAX_DEPTH = 50;

	static final int MAX_NAME_LENGTH = 200;

	/**
	 * Detects the format from the first line that is neither blank nor a {@code #}
	 * comment. The format is properties if that line starts with {@code name=} or
	 * {@code !}, and YAML otherwise.
	 */
	static FileFormat detect(String text) {
		String firstLine = text.lines()
			.map(String::strip)
			.filter((line) -> !line.isEmpty() && !line.startsWith("#"))
			.findFirst()
			.orElse("");
		boolean hasPropertiesSyntax = ASSIGNMENT.matcher(firstLine).lookingAt();
		return hasPropertiesSyntax ? PROPERTIES : YAML;
	}

	/**
	 * Detects the format of a text whose first name may have an escaped space or colon,
	 * as the console's editor writes it. An import reads such a text as YAML.
	 * @param text the content of the file
	 * @return the format
	 */
	public static FileFormat detectWithEscapes(String text) {
		return detect(ConfigFile.withoutByteOrderMarks(text).replaceAll("\\\\[ \t:]", "_"));
	}

	/**
	 * Parses the text into one property source per document. YAML is validated first, and
	 * is rejected if a document is not a map, too large or too deep.
	 * @param mapNameConsumer a callback that receives the property name of each YAML map
	 */
	List<PropertySource<?>> load(String text, Consumer<String> mapNameConsumer) throws IOException {
		ByteArrayResource bytes = new ByteArrayResource(text.getBytes(StandardCharsets.UTF_8));
		if (this == PROPERTIES) {
			try {
				return new PropertiesPropertySourceLoader().load("file", bytes, StandardCharsets.UTF_8);
			}
			catch (IllegalStateException ex) {
				requireValidEscapes(text);
				throw ex;
			}
		}
		validateYaml(text, mapNameConsumer);
		return new YamlPropertySourceLoader().load("file", bytes);
	}

	/** Spring Boot's message for a malformed escape names no line. */
	private static void requireValidEscapes(String text) {
		List<String> lines = text.lines().map(String::strip).toList();
		for (int i = 0; i < lines.size(); i++) {
			String line = lines.get(i).replace("\\\\", "");
			boolean isComment = line.startsWith("#") || line.startsWith("!");
			if (!isComment && MALFORMED_ESCAPE.matcher(line).find()) {
				throw new InvalidRequestException("text",
						"Malformed \\uxxxx encoding in line %d. Write a backslash as \\\\".formatted(i + 1), i + 1);
			}
		}
	}

	/**
	 * Spring Boot would read any text but a map as a property named {@code document}, and
	 * follows aliases without a limit.
	 */
	private static void validateYaml(String text, Consumer<String> mapNameConsumer) {
		LoaderOptions options = new LoaderOptions();
		options.setMaxAliasesForCollections(MAX_NODES);
		int nodeBudget = MAX_NODES;
		for (Node document : new Yaml(options).composeAll(new StringReader(text))) {
			boolean isEmpty = document instanceof ScalarNode scalar && scalar.getValue().isEmpty();
			if (!isEmpty && !(document instanceof MappingNode)) {
				int line = document.getStartMark().getLine() + 1;
				throw new InvalidRequestException("text", "line %d is not of the form 'name: value'".formatted(line),
						line);
			}
			nodeBudget = visitNode(document, nodeBudget, 0, "", mapNameConsumer);
		}
	}

	/** Returns the remaining node budget. */
	private static int visitNode(Node node, int nodeBudget, int depth, String name, Consumer<String> mapNameConsumer) {
		Assert.isTrue(nodeBudget > 0 && depth <= MAX_DEPTH,
				"it has too many values, or an alias that refers to itself");
		int remaining = nodeBudget - 1;
		if (node instanceof MappingNode mapping) {
			mapNameConsumer.accept(name);
			for (NodeTuple entry : mapping.getValue()) {
				remaining = visitNode(entry.getKeyNode(), remaining, depth + 1, name, mapNameConsumer);
				remaining = visitNode(entry.getValueNode(), remaining, depth + 1, appendKey(name, entry.getKeyNode()),
						mapNameConsumer);
			}
		}
		else if (node instanceof SequenceNode sequence) {
			for (Node element : sequence.getValue()) {
				remaining = visitNode(element, remaining, depth + 1, name + "[]", mapNameConsumer);
			}
		}
		return remaining;
	}

	private static String appendKey(String name, Node key) {
		if (!(key instanceof ScalarNode scalar) || key.getTag().equals(Tag.MERGE)) {
			return name;
		}
		if (name.length() + scalar.getValue().length() > MAX_NAME_LENGTH) {
			return name;
		}
		return nameOf(name, scalar);
	}

	/** Returns the property name of a key in the YAML map with the given name. */
	static String nameOf(String name, ScalarNode key) {
		String element = key.getValue();
		if (!key.getTag().equals(Tag.STR)) {
			element = "[" + element + "]";
		}
		if (name.isEmpty() || element.startsWith("[")) {
			return name + element;
		}
		return name + "." + element;
	}

}
