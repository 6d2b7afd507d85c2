package io.roster.quickstart;

/**
 * A parsed command line.
 */
sealed interface Command {

	/**
	 * The command that starts the whole demo and stays in the foreground.
	 */
	record RunDemo(Options options) implements Command {
	}

	/**
	 * A command that controls a single member, similar to {@code zkServer.sh}.
	 */
	record Member(MemberAction action, int id, Options options) implements Command {
	}

	/**
	 * The command that prints the usage.
	 */
	record Help() implements Command {
	}

	/**
	 * An action to perform on a member.
	 */
	enum MemberAction {

		/**
		 * Starts the member in the background.
		 */
		START,

		/**
		 * Stops the member.
		 */
		STOP,

		/**
		 * Prints the member's role.
		 */
		STATUS,

		/**
		 * Runs the member in the current process until the process is terminated.
		 */
		RUN

	}

}
