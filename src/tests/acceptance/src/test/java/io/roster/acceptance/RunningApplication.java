package io.roster.acceptance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.roster.ensemble.FreePorts;
import org.awaitility.Awaitility;

/**
 * An application started from its executable jar as a process of its own. Its output goes
 * to a file.
 */
public final class RunningApplication implements AutoCloseable {

	/**
	 * The property for a process whose session should outlast the pauses of a busy
	 * machine. An embedded member grants no longer session.
	 */
	public static final String LONG_SESSION = "spring.cloud.zookeeper.session-timeout=40s";

	/**
	 * The second compiler comes too late for a test, and the build's classes are good.
	 */
	static final List<String> QUICK_START = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
			"-XX:MetaspaceSize=256m", "-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UseTransparentHugePages",
			"-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote");

	private static final Duration START = Duration.ofMinutes(5);

	private static final Duration STOP = Duration.ofSeconds(40);

	static {
		// The default of 10 s is too short for a busy machine.
		Awaitility.setDefaultTimeout(Duration.ofSeconds(60));
	}

	private final String module;

	private final Host host;

	private final int port;

	private final Path log;

	private final Process process;

	private RunningApplication(String module, Host host, int port, Path log, Process process) {
		this.module = module;
		this.host = host;
		this.port = port;
		this.log = log;
		this.process = process;
	}

	/**
	 * Starts the application and returns at once.
	 * @param module the module's folder
	 * @param port its HTTP port
	 * @param folder where its log goes
	 * @param properties more properties, as {@code name=value}
	 * @return the process
	 */
	public static RunningApplication launch(String module, int port, Path folder, String... properties) {
		return launch(module, Host.LOOPBACK, port, folder, properties);
	}

	/**
	 * The same on a host, whose address the application listens on.
	 * @param module the module's folder
	 * @param host where it runs
	 * @param port its HTTP port
	 * @param folder where its log goes
	 * @param properties more properties, as {@code name=value}
	 * @return the process
	 */
	public static RunningApplication launch(String module, Host host, int port, Path folder, String... properties) {
		return start(module, host, port, folder, java(Repository.jar(module)), List.of(properties));
	}

	/**
	 * Starts an executable jar of another build.
	 * @param jar the jar
	 * @param port its HTTP port
	 * @param folder where its log goes
	 * @param properties more properties, as {@code name=value}
	 * @return the process
	 */
	public static RunningApplication launchJar(Path jar, int port, Path folder, String... properties) {
		return launchJar(jar, Host.LOOPBACK, port, folder, properties);
	}

	/**
	 * Starts an executable jar of any build on a host.
	 * @param jar the jar
	 * @param host where it runs
	 * @param port its HTTP port
	 * @param folder where its log goes
	 * @param properties more properties, as {@code name=value}
	 * @return the process
	 */
	public static RunningApplication launchJar(Path jar, Host host, int port, Path folder, String... properties) {
		return start(jar.getFileName().toString(), host, port, folder, java(jar), List.of(properties));
	}

	private static List<String> java(Path jar) {
		return java(QUICK_START, "256m", ClassArchive.command(UnpackedJar.of(jar)));
	}

	private static List<String> java(List<String> jvm, String heap, List<String> application) {
		List<String> command = new ArrayList<>(jvm);
		command.add("-Xmx" + heap);
		command.addAll(application);
		return command;
	}

	/**
	 * Starts a class as an application on a free port and returns at once.
	 * @param name what to call it, and its log
	 * @param classPath where the class is found, and all that it needs
	 * @param mainClass the class
	 * @param folder where its log goes
	 * @param properties more properties, as {@code name=value}
	 * @return the process
	 */
	public static RunningApplication launchClass(String name, String classPath, Class<?> mainClass, Path folder,
			String... properties) {
		return launchClass(name, Host.LOOPBACK, classPath, mainClass, folder, properties);
	}

	/**
	 * Starts a class as an application on a host and returns at once.
	 * @param name what to call it, and its log
	 * @param host where it runs
	 * @param classPath where the class is found, and all that it needs
	 * @param mainClass the class
	 * @param folder where its log goes
	 * @param properties more properties, as {@code name=value}
	 * @return the process
	 */
	public static RunningApplication launchClass(String name, Host host, String classPath, Class<?> mainClass,
			Path folder, String... properties) {
		return start(name, host, FreePorts.next(), folder,
				java(QUICK_START, "128m", List.of("-classpath", classPath, mainClass.getName())), List.of(properties));
	}

	private static RunningApplication start(String name, Host host, int port, Path folder, List<String> java,
			List<String> properties) {
		List<String> command = new ArrayList<>(host.command());
		command.addAll(List.of(Java.executable(), "-Djava.net.preferIPv4Stack=true"));
		// By default, these two ask the lock service of a demo. Arguments win over this.
		if (name.contains("registry-server")) {
			command.add("-Droster.console.lock-service=http://127.0.0.1:" + FreePorts.next());
		}
		if (name.contains("demo-bikesvc")) {
			command.add("-Droster.locks.client.urls=http://127.0.0.1:" + FreePorts.next());
			command.add("-Dstocktaking.cron=-");
			command.add("-Dbookkeeping.cron=-");
		}
		command.addAll(java);
		command.add("--server.port=" + port);
		if (!host.equals(Host.LOOPBACK)) {
			command.add("--server.address=" + host.address());
		}
		for (String property : properties) {
			command.add("--" + property);
		}
		Path log = folder.resolve(name.replace('/', '-') + "-" + port + ".log");
		try {
			Process process = new ProcessBuilder(command).redirectErrorStream(true)
				.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
				.start();
			return new RunningApplication(name, host, port, log, process);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Starts the application on a free port, with all that makes it fast in the long run,
	 * and returns at once.
	 * @param module the module's folder
	 * @param folder where its log goes
	 * @param properties more properties, as {@code name=value}
	 * @return the process
	 */
	public static RunningApplication launchForSpeed(String module, Path folder, String... properties) {
		return launchWithHeap(module, "256m", folder, properties);
	}

	/**
	 * The same with a heap of another size.
	 * @param module the module's folder
	 * @param heap as {@code -Xmx} takes it
	 * @param folder where its log goes
	 * @param properties more properties, as {@code name=value}
	 * @return the process
	 */
	public static RunningApplication launchWithHeap(String module, String heap, Path folder, String... properties) {
		return launchWithHeap(module, Repository.jar(module), heap, folder, properties);
	}

	/**
	 * The same with the module's jar from any build.
	 * @param module the module's folder
	 * @param jar the executable jar
	 * @param heap as {@code -Xmx} takes it
	 * @param folder where its log goes
	 * @param properties more properties, as {@code name=value}
	 * @return the process
	 */
	public static RunningApplication launchWithHeap(String module, Path jar, String heap, Path folder,
			String... properties) {
		return start(module, Host.LOOPBACK, FreePorts.next(), folder,
				java(shippedFlags(module), heap, List.of("-jar", jar.toString())), List.of(properties));
	}

	/**
	 * The same with more classes in the application.
	 * @param module the module's folder
	 * @param heap as {@code -Xmx} takes it
	 * @param classes a folder of classes, with its auto-configurations
	 * @param folder where its log goes
	 * @param properties more properties, as {@code name=value}
	 * @return the process
	 */
	public static RunningApplication launchWithClasses(String module, String heap, Path classes, Path folder,
			String... properties) {
		// Not -jar: another of the jar's launchers takes the folder
		List<String> command = List.of("-Dloader.path=" + classes, "-classpath", Repository.jar(module).toString(),
				"org.springframework.boot.loader.launch.PropertiesLauncher");
		return start(module, Host.LOOPBACK, FreePorts.next(), folder, java(shippedFlags(module), heap, command),
				List.of(properties));
	}

	private static List<String> shippedFlags(String module) {
		boolean isServer = List.of("registry-server", "lock-service", "src/server").contains(module);
		return isServer ? List.of(serverFlags()) : List.of();
	}

	/**
	 * Returns the option that gives a JVM the flags of the images and packages.
	 * @return the option
	 */
	public static String serverFlags() {
		return "-XX:Flags=" + Repository.root().resolve("src/server/src/packages/jvm.flags");
	}

	/**
	 * Waits until the application says that it is ready.
	 * @return this
	 */
	public RunningApplication awaitReady() {
		try {
			Awaitility.await(this.module + " on " + this.port)
				.atMost(START)
				.pollInterval(Duration.ofMillis(100))
				.until(() -> !this.process.isAlive() || Http.get(uri("/actuator/health/readiness")).is(200));
		}
		catch (RuntimeException ex) {
			throw new AssertionError(this.module + " is not ready: " + output(), ex);
		}
		if (!this.process.isAlive()) {
			throw new AssertionError(this.module + " ended with " + this.process.exitValue() + ": " + output());
		}
		return this;
	}

	/**
	 * What runs.
	 * @return the module's folder
	 */
	public String name() {
		return this.module;
	}

	public URI uri(String path) {
		return URI.create("http://" + this.host.address() + ":" + this.port + path);
	}

	public long pid() {
		return this.process.pid();
	}

	public int port() {
		return this.port;
	}

	public boolean isAlive() {
		return this.process.isAlive();
	}

	/**
	 * What the process has printed.
	 * @return all of it
	 */
	public String output() {
		try {
			return Files.exists(this.log) ? Files.readString(this.log) : "";
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Ends the process as {@code kill -9} does, and waits for its end. */
	public void kill() {
		this.process.destroyForcibly();
		awaitEnd();
	}

	/** Asks the process to end as {@code kill -TERM} does, and returns at once. */
	public void terminate() {
		this.process.destroy();
	}

	/** Asks the process to end, and waits until it has. */
	public void stop() {
		terminate();
		awaitEnd();
	}

	public void awaitEnd() {
		try {
			if (!this.process.waitFor(STOP.toMillis(), TimeUnit.MILLISECONDS)) {
				throw new AssertionError(this.module + " has not ended after " + STOP + ": " + output());
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new AssertionError("interrupted while waiting for the end of " + this.module, ex);
		}
	}

	@Override
	public void close() {
		this.process.destroyForcibly();
	}

}
