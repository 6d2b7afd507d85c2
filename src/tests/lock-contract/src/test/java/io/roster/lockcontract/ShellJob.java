package io.roster.lockcontract;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import io.roster.acceptance.Repository;

/** A process of {@code roster lock}, with a job that ignores SIGTERM. */
record ShellJob(Process roster, Path pidFile) implements Contender {

	private static final String JOB = "trap '' TERM; echo $$ >new; mv new pid; while [ -e pid ] && ! [ -e finish ]; do sleep 0.2; done";

	static Contender start(Settings settings) throws IOException {
		Path folder = Files.createTempDirectory(settings.folder(), "job");
		Path module = Repository.root().resolve("src/command");
		Files.copy(module.resolve("src/main/scripts/roster"), folder.resolve("roster"));
		Files.copy(module.resolve("target/roster-command.jar"), folder.resolve("roster-command.jar"));
		ProcessBuilder builder = new ProcessBuilder("sh", "roster", "lock", settings.lock(), "--ttl",
				Settings.TTL.toSeconds() + "s", "--", "sh", "-c", JOB);
		Map<String, String> environment = builder.environment();
		environment.keySet().removeIf((name) -> name.startsWith("ROSTER_"));
		environment.put("JAVA_HOME", System.getProperty("java.home"));
		environment.put("ROSTER_CACHE", folder.toString());
		environment.put("ROSTER_URL", settings.lockService().toString());
		environment.put("ROSTER_LOCKS_URL", settings.lockService().toString());
		Path log = Path.of("target", "shell-jobs.log");
		builder.directory(folder.toFile()).redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
		return new ShellJob(builder.start(), folder.resolve("pid"));
	}

	@Override
	public boolean isWorking() {
		if (!Files.exists(this.pidFile)) {
			return false;
		}
		try {
			long pid = Long.parseLong(Files.readString(this.pidFile).strip());
			// A zombie counts as alive, but has no executable.
			return Files.exists(Path.of("/proc/" + pid + "/exe"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void finish() {
		try {
			Files.writeString(this.pidFile.resolveSibling("finish"), "");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void cancel() {
		this.roster.destroy();
	}

	@Override
	public void stop() {
		this.roster.destroyForcibly().onExit().join();
	}

}
