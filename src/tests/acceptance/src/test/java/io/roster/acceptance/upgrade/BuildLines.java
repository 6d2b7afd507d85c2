package io.roster.acceptance.upgrade;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;

import io.roster.acceptance.Java;
import io.roster.acceptance.Repository;
import io.roster.http.openapi.ReleasedLines;
import org.w3c.dom.NodeList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What users rely on, as far as the files of a build say it. */
final class BuildLines {

	private static final String METADATA = "META-INF/spring-configuration-metadata.json";

	private static final Pattern METER = Pattern.compile("(?m)^\\| `(roster[.a-z]+)`(?:<br>([^|]*))? \\| ([^|]+) \\|");

	private static final Pattern TAG = Pattern.compile("`([a-z]+)`");

	/** An option with its value, or a command. */
	private static final Pattern OPTION = Pattern.compile("--[a-z][a-z-]+(?: [A-Z]+)?|member \\S+ N");

	private BuildLines() {
	}

	/** The configuration properties: types, defaults, and the values of enums. */
	static SortedSet<String> properties(Build build) throws IOException {
		SortedSet<String> lines = new TreeSet<>();
		List<Path> modules = modules(build);
		URL[] classPath = new URL[modules.size()];
		for (int i = 0; i < classPath.length; i++) {
			classPath[i] = modules.get(i).toUri().toURL();
		}
		try (URLClassLoader loader = new URLClassLoader(classPath, null)) {
			for (Path metadata : modules.stream()
				.map((module) -> module.resolve(METADATA))
				.filter(Files::exists)
				.toList()) {
				JsonMapper.shared()
					.readTree(Files.readString(metadata))
					.path("properties")
					.forEach((property) -> addProperty(property, loader, lines));
			}
		}
		return lines;
	}

	/** The folders with the classes of the modules. */
	private static List<Path> modules(Build build) throws IOException {
		try (Stream<Path> folders = Repository.modules(build.root())) {
			return folders.map((folder) -> folder.resolve("target/classes")).filter(Files::isDirectory).toList();
		}
	}

	private static void addProperty(JsonNode property, ClassLoader loader, SortedSet<String> lines) {
		String name = property.path("name").asString();
		String type = property.path("type").asString();
		String start = name + ReleasedLines.OF;
		lines.add(name);
		lines.add(start + "is " + type.replaceAll("[\\w.]+[.$](\\w+)", "$1"));
		lines.add(start + "is by default " + property.path("defaultValue"));
		try {
			Object[] values = Class.forName(type, true, loader).getEnumConstants();
			Stream.of((values != null) ? values : new Object[0])
				.forEach((value) -> lines.add(start + "may be " + ((Enum<?>) value).name()));
		}
		catch (ClassNotFoundException | LinkageError ex) {
			// Not an enum of Roster
		}
	}

	/** The meters with their tags and units, as the reference lists them. */
	static SortedSet<String> meters(Build build) throws IOException {
		SortedSet<String> lines = new TreeSet<>();
		METER.matcher(Files.readString(build.root().resolve("src/docs/reference/metrics.md")))
			.results()
			.forEach((row) -> {
				lines.add(row.group(1));
				lines.add(row.group(1) + ReleasedLines.OF + "is " + row.group(3));
				if (row.group(2) != null) {
					TAG.matcher(row.group(2))
						.results()
						.forEach((tag) -> lines.add(row.group(1) + ReleasedLines.OF + "has the tag " + tag.group(1)));
				}
			});
		return lines;
	}

	/** What an application can name without a version if it imports roster-bom. */
	static SortedSet<String> managedDependencies(Build build) throws Exception {
		Path bom = build.module("bom").resolve("target/effective-pom.xml");
		Build.maven(build.root(), "-f", build.module("bom").toString(), "help:effective-pom", "-Doutput=" + bom);
		XPath path = XPathFactory.newInstance().newXPath();
		NodeList dependencies = (NodeList) path.evaluate("/project/dependencyManagement/dependencies/dependency",
				DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(bom.toFile()), XPathConstants.NODESET);
		SortedSet<String> lines = new TreeSet<>();
		for (int i = 0; i < dependencies.getLength(); i++) {
			String type = path.evaluate("type", dependencies.item(i));
			lines.add(path.evaluate("concat(groupId, ':', artifactId)", dependencies.item(i))
					+ ((type.isEmpty() || type.equals("jar")) ? "" : ":" + type));
		}
		return lines;
	}

	/** The options and commands of the quickstart. */
	static SortedSet<String> options(Build build) throws IOException, InterruptedException {
		SortedSet<String> lines = new TreeSet<>();
		OPTION.matcher(quickstart(build, "--help")).results().forEach((option) -> lines.add(option.group()));
		return lines;
	}

	/** What the quickstart prints about a command line. */
	static String quickstart(Build build, String commandLine) throws IOException, InterruptedException {
		// The classes alone: a build that only tests has no jars.
		List<String> command = new ArrayList<>(
				List.of(Java.executable(), "-classpath",
						"src/quickstart/target/classes" + File.pathSeparator
								+ build.module("ensemble").resolve("target/classes"),
						"io.roster.quickstart.Quickstart"));
		command.addAll(List.of(commandLine.split(" ")));
		Process process = new ProcessBuilder(command).directory(build.root().toFile())
			.redirectErrorStream(true)
			.start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		process.waitFor();
		return output;
	}

}
