package io.roster.acceptance.command;

/** The base class of the features in {@link SubcommandsIT}. */
abstract class AbstractCommands {

	final SharedServer server;

	/** The command of the operator ann. */
	final InProcessCommand roster;

	AbstractCommands(SharedServer server) {
		this.server = server;
		this.roster = server.command();
	}

}
