package io.roster.footprint;

import java.io.File;
import java.io.Reader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

import com.example.shop.ShopApplication;

import org.springframework.core.io.ClassPathResource;

import static org.assertj.core.api.Assertions.assertThat;

/** The ordinary application in a process of its own. */
final class ApplicationRun implements AutoCloseable {

	private final String dependencies;

	private final Path report;

	private final Path log;

	private final Process process;

	/** Starts the application with the runtime dependencies of the given Maven module. */
	ApplicationRun(String module, Path folder, List<String> properties) throws Exception {
		this.dependencies = new ClassPathResource(module + ".classpath").getContentAsString(StandardCharsets.UTF_8);
		this.report = Files.createTempFile(folder, module, ".properties");
		this.log = Files.createTempFile(folder, module, ".log");
		Path classes = Path.of(ShopApplication.class.getProtectionDomain().getCodeSource().getLocation().toURI());
		String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
		List<String> command = new ArrayList<>(
				List.of(java, "-Xmx300m", "-Duser.home=" + folder, "-Djava.io.tmpdir=" + folder));
		// The options of the tests' own JVM shorten the start.
		for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
			if (option.startsWith("-XX:")) {
				command.add(option);
			}
		}
		command.addAll(List.of(ShopApplication.class.getName(), this.report.toString()));
		for (String property : properties) {
			command.add("--" + property);
		}
		ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
		builder.environment().put("CLASSPATH", classes + File.pathSeparator + this.dependencies);
		this.process = builder.redirectErrorStream(true).redirectOutput(this.log.toFile()).start();
	}

	/**
	 * Waits until the process has ended by itself, and returns its report and its jars.
	 */
	Observations await() throws Exception {
		boolean ended = this.process.waitFor(5, TimeUnit.MINUTES);
		assertThat(ended && this.process.exitValue() == 0)
			.as("The application ends normally:%n%s", Files.readString(this.log))
			.isTrue();
		Properties entries = new Properties();
		try (Reader reader = Files.newBufferedReader(this.report)) {
			entries.load(reader);
		}
		for (String entry : this.dependencies.split(File.pathSeparator)) {
			Path jar = Path.of(entry);
			boolean ofRoster = Files.isDirectory(jar) || jar.getFileName().toString().startsWith("roster-");
			if (!ofRoster) {
				// A repository has the layout artifact/version/file.
				int names = jar.getNameCount();
				entries.setProperty("jar/" + jar.getName(names - 3), jar.getName(names - 2).toString());
			}
		}
		return new Observations(entries);
	}

	@Override
	public void close() {
		this.process.destroyForcibly().onExit().join();
	}

}
