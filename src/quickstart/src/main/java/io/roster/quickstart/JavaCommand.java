package io.roster.quickstart;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the {@code java} command lines of the demo's processes. All processes run in the
 * demo's folder, with small heaps and with options for a fast startup. The C2 compiler is
 * disabled, because its optimizations come too late to benefit a demo.
 */
final class JavaCommand {

	/**
	 * The options for every JVM, which must be the same for writing and for reading a
	 * class archive. They disable bytecode verification for this build and its
	 * dependencies, which is acceptable only for a local demo.
	 */
	private static final List<String> COMMON_OPTIONS = List.of("-XX:TieredStopAtLevel=1",
			"-XX:+UseCompactObjectHeaders", "-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UnlockDiagnosticVMOptions",
			"-XX:-BytecodeVerificationRemote");

	private static final List<String> FAST_START = List.of("-XX:+UseSerialGC", "-XX:+UseTransparentHugePages",
			"-XX:+ExitOnOutOfMemoryError", "-Djava.net.preferIPv4Stack=true");

	private JavaCommand() {
	}

	/**
	 * Returns the command that runs a member through the quickstart program.
	 * @param tethered whether the member belongs to a running demo and exits with it.
	 * Such a member uses the unpacked program in the demo's folder, because a build may
	 * replace the jar
	 */
	static List<String> member(Installation installation, int id, DemoFolder folder, boolean tethered) {
		List<String> command = java("128m");
		command.add("-Droster.log.level=INFO");
		if (tethered) {
			command.add("@" + folder.program(Installation.QUICKSTART));
		}
		else {
			command.addAll(installation.launchArguments());
		}
		command.addAll(List.of("member", "run", Integer.toString(id), "--dir", folder.root().toString()));
		return command;
	}

	/**
	 * Returns the command that runs an unpacked application on loopback, connected to the
	 * given ensemble, with a 256 MB heap and the {@linkplain #archiveOptions class
	 * archive options}.
	 */
	static List<String> application(DemoFolder folder, LaunchedApplication application, String connectString) {
		List<String> command = java("256m");
		// These sizes reduce garbage collections during startup, and avoid those that
		// class loading would trigger.
		command.addAll(List.of("-Xms160m", "-Xmn96m", "-XX:MetaspaceSize=160m"));
		command.addAll(archiveOptions(folder, application));
		command.addAll(List.of("@" + folder.program(application.module()), "--server.port=" + application.port(),
				"--server.address=127.0.0.1", "--roster.zookeeper.own-ensemble=true",
				"--spring.cloud.zookeeper.connect-string=" + connectString));
		command.addAll(application.properties());
		return command;
	}

	/**
	 * Returns the command that writes the archive of the classes that the applications
	 * share.
	 */
	static List<String> archive(DemoFolder folder, Path archive) {
		List<String> command = java();
		// Only G1 writes heap objects to the archive, but every collector can read them.
		// -XX:+AOTClassLinking is omitted, because Java refuses to start if such an
		// archive does not match.
		command.addAll(List.of("-XX:+UseG1GC", "-Xshare:dump",
				"-XX:SharedClassListFile=" + folder.program(UnpackedJar.CLASS_LIST), "-XX:SharedArchiveFile=" + archive,
				"@" + folder.program(UnpackedJar.SHARED)));
		return command;
	}

	private static List<String> archiveOptions(DemoFolder folder, LaunchedApplication application) {
		Path archive = folder.program(UnpackedJar.CLASS_ARCHIVE);
		if (Files.exists(archive)) {
			return List.of("-XX:SharedArchiveFile=" + archive);
		}
		// One application writes the list: two would write into the same file.
		if (application.module().equals("registry-server")) {
			return List.of("-XX:DumpLoadedClassList=" + folder.program(UnpackedJar.CLASS_LIST));
		}
		return List.of();
	}

	/**
	 * Returns a mutable {@code java} command with the options for a fast startup and the
	 * given maximum heap size.
	 */
	static List<String> java(String heap) {
		List<String> command = java();
		command.addAll(FAST_START);
		command.add("-Xmx" + heap);
		return command;
	}

	private static List<String> java() {
		List<String> command = new ArrayList<>();
		command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
		command.addAll(COMMON_OPTIONS);
		return command;
	}

}
