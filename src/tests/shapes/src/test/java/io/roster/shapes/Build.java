package io.roster.shapes;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.example.rental.ParentContext;
import com.example.rental.RentalApplication;

import org.springframework.boot.SpringApplicationAotProcessor;
import org.springframework.boot.loader.tools.Library;
import org.springframework.boot.loader.tools.LibraryScope;
import org.springframework.boot.loader.tools.Repackager;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** Packages the application for a shape, with or without Roster's jars. */
final class Build {

	private final Shape shape;

	private final Path folder;

	private final Path classes;

	private final List<Path> libraries = new ArrayList<>();

	Build(Shape shape, boolean withRoster, Path folder) throws IOException, URISyntaxException {
		this.shape = shape;
		this.folder = folder;
		this.classes = folder.resolve("content/WEB-INF/classes");
		FileSystemUtils.copyRecursively(locationOf(RentalApplication.class), this.classes);
		String classPath = new ClassPathResource("application.classpath").getContentAsString(StandardCharsets.UTF_8);
		for (String entry : classPath.split(File.pathSeparator)) {
			this.libraries.add(Path.of(entry));
		}
		if (!withRoster) {
			take("roster-");
		}
		if (shape != Shape.BOOTSTRAP_STARTER) {
			take("spring-cloud-starter-bootstrap-");
		}
	}

	/**
	 * Builds the application, and returns the arguments of {@code java} that start it.
	 */
	List<String> run() throws Exception {
		return switch (this.shape) {
			case UNPACKED -> List.of("-cp", classPath(this.classes, this.libraries), RentalApplication.class.getName());
			case WAR -> war();
			case PARENT_CONTEXT -> List.of("-jar", executableJar(ParentContext.class));
			case AHEAD_OF_TIME -> {
				processAheadOfTime();
				yield List.of("-Dspring.aot.enabled=true", "-jar", executableJar(RentalApplication.class));
			}
			default -> List.of("-jar", executableJar(RentalApplication.class));
		};
	}

	private String executableJar(Class<?> mainClass) throws IOException {
		Path jar = archive("rental.jar", this.classes);
		Repackager repackager = new Repackager(jar.toFile());
		repackager.setMainClass(mainClass.getName());
		repackager.repackage((callback) -> {
			for (Path library : this.libraries) {
				callback.library(new Library(library.toFile(), LibraryScope.COMPILE));
			}
		});
		return jar.toString();
	}

	private List<String> war() throws IOException, URISyntaxException {
		List<Path> tomcat = take("tomcat-embed-");
		tomcat.addAll(take("jakarta.annotation-api-"));
		Path lib = Files.createDirectories(this.classes.resolveSibling("lib"));
		for (Path library : this.libraries) {
			Files.copy(library, lib.resolve(library.getFileName()));
		}
		Path war = archive("rental.war", this.folder.resolve("content"));
		// The WAR must not see the resources of the tests.
		Path host = this.folder.resolve("host");
		FileSystemUtils.copyRecursively(locationOf(TomcatHost.class).resolve("io"), host.resolve("io"));
		List<String> arguments = new ArrayList<>(TomcatHost.JVM_OPTIONS);
		arguments.addAll(List.of("-cp", classPath(host, tomcat), TomcatHost.class.getName(), war.toString()));
		return arguments;
	}

	/** Does what the goal {@code process-aot} of Spring Boot's plugin does. */
	private void processAheadOfTime() throws IOException, InterruptedException {
		Path sources = this.folder.resolve("aot/sources");
		Path resources = this.folder.resolve("aot/resources");
		Path proxies = this.folder.resolve("aot/classes");
		String classPath = classPath(this.classes, this.libraries);
		List<String> arguments = List.of("-cp", classPath, SpringApplicationAotProcessor.class.getName(),
				RentalApplication.class.getName(), sources.toString(), resources.toString(), proxies.toString(),
				"com.example", "rental");
		try (Program processor = new Program(this.folder.getFileName() + "-build", this.folder, arguments)) {
			assertThat(processor.awaitEnd()).as(processor::output).isZero();
		}
		FileSystemUtils.copyRecursively(resources, this.classes);
		FileSystemUtils.copyRecursively(proxies, this.classes);
		List<String> javac = new ArrayList<>(
				List.of("-proc:none", "-parameters", "-nowarn", "-cp", classPath, "-d", this.classes.toString()));
		try (Stream<Path> files = Files.walk(sources)) {
			javac.addAll(files.filter(Files::isRegularFile).map(Path::toString).toList());
		}
		runTool("javac", javac);
	}

	private Path archive(String name, Path content) {
		Path archive = this.folder.resolve(name);
		runTool("jar",
				List.of("--create", "--no-compress", "--file", archive.toString(), "-C", content.toString(), "."));
		return archive;
	}

	/** Removes the libraries whose names have this beginning, and returns them. */
	private List<Path> take(String prefix) {
		List<Path> taken = new ArrayList<>(this.libraries);
		taken.removeIf((library) -> !library.getFileName().toString().startsWith(prefix));
		assertThat(taken).as("the jars %s*", prefix).isNotEmpty();
		this.libraries.removeAll(taken);
		return taken;
	}

	private static void runTool(String name, List<String> arguments) {
		ToolProvider tool = ToolProvider.findFirst(name).orElseThrow();
		assertThat(tool.run(System.out, System.err, arguments.toArray(String[]::new))).as(name).isZero();
	}

	private static String classPath(Path classes, List<Path> libraries) {
		return Stream.concat(Stream.of(classes), libraries.stream())
			.map(Path::toString)
			.collect(Collectors.joining(File.pathSeparator));
	}

	private static Path locationOf(Class<?> type) throws URISyntaxException {
		return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
	}

}
