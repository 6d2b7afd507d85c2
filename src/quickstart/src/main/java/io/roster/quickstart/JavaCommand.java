package io.roster.quickstart;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Composes the command lines of the demo's processes. All run in the demo's folder, with
 * small heaps, and with the flags that make a JVM start fast: what is gained by the
 * second compiler comes too late for a demo.
 */
final class JavaCommand {

	/**
	 * For a demo on one machine only: it trusts the class files of this build and of its
	 * dependencies without verifying them. An archive is read only with the same flags.
	 */
	private static final List<String> TRUST = List.of("-XX:TieredStopAtLevel=1", "-XX:+IgnoreUnrecognizedVMOptions",
			"-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote");

	private static final List<String> FAST_START = List.of("-XX:+UseSerialGC", "-XX:+UseTransparentHugePages",
			"-XX:+ExitOnOutOfMemoryError", "-Djava.net.preferIPv4Stack=true");

	private JavaCommand() {
	}

	/**
	 * A member, by this program itself: from the demo's folder if a demo runs there,
	 * because a build replaces the program's jar.
	 */
	static List<String> member(Installation installation, int id, DemoFolder folder, boolean tethered) {
		List<String> command = java("128m");
		command.add("-Droster.log.level=INFO");
		command.addAll(tethered ? List.of("@" + folder.program(Installation.QUICKSTART)) : installation.self());
		command.addAll(List.of("member", "run", Integer.toString(id), "--dir", folder.root().toString()));
		return command;
	}

	/** An application. */
	static List<String> application(DemoFolder folder, Application application, String connectString) {
		List<String> command = java("256m");
		// What a start leaves behind is collected less often, and its classes never.
		command.addAll(List.of("-Xms160m", "-Xmn96m", "-XX:MetaspaceSize=160m"));
		command.addAll(archiveOptions(folder, application));
		command.addAll(List.of("@" + folder.program(application.module()), "--server.port=" + application.port(),
				"--server.address=127.0.0.1", "--spring.cloud.zookeeper.connect-string=" + connectString));
		command.addAll(application.properties());
		return command;
	}

	/** Writes the archive of the classes that the applications share. */
	static List<String> archive(DemoFolder folder, Path archive) {
		List<String> command = java();
		// This collector alone writes objects into the archive; each one reads them.
		// No -XX:+AOTClassLinking: Java refuses to start if such an archive does not fit.
		command.addAll(List.of("-XX:+UseG1GC", "-Xshare:dump",
				"-XX:SharedClassListFile=" + folder.program(UnpackedJar.CLASS_LIST), "-XX:SharedArchiveFile=" + archive,
				"@" + folder.program(UnpackedJar.SHARED)));
		return command;
	}

	private static List<String> archiveOptions(DemoFolder folder, Application application) {
		Path archive = folder.program(UnpackedJar.CLASS_ARCHIVE);
		if (Files.exists(archive)) {
			return List.of("-XX:SharedArchiveFile=" + archive);
		}
		// One application writes the list: two would write into the same file.
		return application.module().equals("registry-server")
				? List.of("-XX:DumpLoadedClassList=" + folder.program(UnpackedJar.CLASS_LIST)) : List.of();
	}

	static List<String> java(String heap) {
		List<String> command = java();
		command.addAll(FAST_START);
		command.add("-Xmx" + heap);
		return command;
	}

	private static List<String> java() {
		List<String> command = new ArrayList<>();
		command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
		command.addAll(TRUST);
		return command;
	}

}
