package io.roster.command.config;

import java.util.Map;
import java.util.concurrent.Callable;

import io.roster.command.subcommand.Subcommand;
import io.roster.command.terminal.Failure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code roster config rollback} command, which restores the values that an
 * application had after a step, or just before it.
 */
@Command(name = "rollback", description = "Go back to the values that an application had after a step, or before it.",
		footer = { "",
				"The application and all its profiles get these values in one new step. A repeated rollback writes nothing, "
						+ "and succeeds. If the history cannot prove the values, the command changes nothing, "
						+ "and names the oldest version that it can prove. It also changes nothing "
						+ "if the changes that it has printed are outdated by the time it writes them." })
final class ConfigRollbackCommand extends Subcommand implements Callable<Integer> {

	@Parameters(index = "0", paramLabel = "APPLICATION",
			description = "The name of the application, without a profile.")
	private String application = "";

	@Parameters(index = "1", paramLabel = "VERSION",
			description = "The last good step, as 'roster config history APPLICATION' shows it.")
	private String version = "";

	@Option(names = "--before",
			description = "Go back to the values from just before VERSION, which then is the first bad step.")
	private boolean before;

	@Option(names = "--force", description = "Let the rollback delete more than half of the application's values.")
	private boolean force;

	@Mixin
	private final WriteOptions options = new WriteOptions();

	/**
	 * Prints the step and the changes that lead back to it. Unless this is a dry run,
	 * then writes the changes and waits for the running instances to report their use.
	 */
	@Override
	public Integer call() {
		ConfigReversal.requireNumber(this.version);
		ConfigReversal rollback = new ConfigReversal(terminal(), createApi(), this.options, this.application,
				"rollback");
		ConfigDiff diff = this.before ? rollback.previewBefore(this.version)
				: rollback.preview(this.version, false, "Rollback to ");
		if (diff.json().getBoolean("deletesMost") && !this.force) {
			throw new Failure(Failure.REFUSED,
					"nothing was changed, because the rollback would delete %s. If that is intended, add --force"
						.formatted(ConfigReversal.describeDeletions(diff)));
		}
		return rollback.finish(diff, Map.of(this.before ? "before" : "version", this.version, "force", this.force));
	}

}
