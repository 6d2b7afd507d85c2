package io.roster.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

import io.roster.coordination.Coordination;
import org.apache.zookeeper.cli.AddAuthCommand;
import org.apache.zookeeper.cli.CliCommand;
import org.apache.zookeeper.cli.CreateCommand;
import org.apache.zookeeper.cli.DelQuotaCommand;
import org.apache.zookeeper.cli.DeleteAllCommand;
import org.apache.zookeeper.cli.SetQuotaCommand;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs commands of {@code zkCli.sh} with ZooKeeper's own classes, in this process.
 */
final class ZkCli {

	private static final String INDENT = "    ";

	private static final Duration BOUND = Duration.ofSeconds(60);

	private ZkCli() {
	}

	/** The lines of the first block of commands that follows a text on a page. */
	static List<String> commands(String page, String after) throws IOException {
		List<String> commands = Files.readAllLines(Repository.root().resolve(page))
			.stream()
			.dropWhile((line) -> !line.contains(after))
			.dropWhile((line) -> !line.startsWith(INDENT))
			.takeWhile((line) -> line.startsWith(INDENT))
			.map(String::strip)
			.toList();
		assertThat(commands).as("the commands after '%s' in %s", after, page).isNotEmpty();
		return commands;
	}

	/** Runs the lines in one session, which begins without credentials. */
	static void run(String connectString, List<String> lines) throws Exception {
		try (Coordination session = Coordination.connect(connectString, Duration.ofSeconds(30))) {
			assertThat(session.awaitConnected(BOUND)).isTrue();
			for (String line : lines) {
				String[] words = line.split(" ", -1);
				CliCommand command = command(words[0]);
				command.setZk(session.client().getZookeeperClient().getZooKeeper());
				command.parse(words).exec();
			}
		}
	}

	private static CliCommand command(String name) {
		return switch (name) {
			case "addauth" -> new AddAuthCommand();
			case "create" -> new CreateCommand();
			case "setquota" -> new SetQuotaCommand();
			case "delquota" -> new DelQuotaCommand();
			case "deleteall" -> new DeleteAllCommand();
			default -> throw new IllegalArgumentException("Add the command '" + name + "' to ZkCli");
		};
	}

}
