package io.roster.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

import io.roster.ensemble.FreePorts;
import org.jspecify.annotations.Nullable;

/**
 * A proxy in a process of its own. The path of a request is the name of the service.
 */
abstract class ProxyContender implements Contender {

	/** As in the example of nginx's manual. HAProxy's default is 10. */
	static final int FAILURES = 3;

	/**
	 * As in the same example. Roster must also take an instance back within this time.
	 */
	static final Duration EJECTION = Duration.ofSeconds(30);

	final String program;

	final boolean repeats;

	final int port = FreePorts.next();

	private final String product;

	private final Path folder;

	private @Nullable Process process;

	/**
	 * Takes the path of the program from {@code -Dbenchmark.<product>}.
	 * @param repeats whether a GET goes to another instance after an answer of 5xx
	 */
	ProxyContender(String product, boolean repeats, Path folder) {
		String file = product.toLowerCase(Locale.ROOT);
		this.program = System.getProperty("benchmark." + file, "/usr/sbin/" + file);
		this.product = product;
		this.repeats = repeats;
		this.folder = folder.resolve(file + "-" + this.port);
	}

	abstract String configuration(List<SickService> services);

	/** A command that stays in the foreground. */
	abstract List<String> command(Path configuration);

	@Override
	public String name() {
		return this.product + (this.repeats ? ", repeats 5xx" : "");
	}

	boolean installed() {
		return Files.isExecutable(Path.of(this.program));
	}

	@Override
	public void start(List<SickService> services) throws IOException {
		Path file = Files.createDirectories(this.folder).resolve("proxy.conf");
		Files.writeString(file, configuration(services));
		this.process = new ProcessBuilder(command(file)).redirectError(ProcessBuilder.Redirect.INHERIT).start();
	}

	@Override
	public Route route(SickService service, CallerProcess outside) {
		return new Route(outside, "http://127.0.0.1:" + this.port + "/" + service.name());
	}

	@Override
	public void close() {
		if (this.process != null) {
			this.process.destroy();
			this.process.onExit().orTimeout(30, TimeUnit.SECONDS).join();
		}
	}

}
