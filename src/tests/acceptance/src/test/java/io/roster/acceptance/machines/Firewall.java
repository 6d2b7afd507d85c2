package io.roster.acceptance.machines;

import java.io.IOException;

import io.roster.acceptance.Command;

/**
 * The firewall of a machine that has a network namespace of its own. Needs nftables.
 */
record Firewall(Machine machine) {

	Firewall {
		if (machine.host().command().isEmpty()) {
			throw new IllegalArgumentException(machine + " has no network of its own");
		}
	}

	static boolean available() {
		return succeeds("command -v nft > /dev/null");
	}

	/** Adds a rule of nftables for incoming packets. */
	void add(String rule) throws IOException {
		Command.run(nft("'table inet test { chain incoming { type filter hook input priority 0; " + rule + "; }; }'"));
	}

	/** Returns whether a packet has reached the {@code counter} of a rule. */
	boolean hasCounted() {
		return succeeds(nft("list ruleset | grep -q 'counter packets [1-9]'"));
	}

	void open() throws IOException {
		Command.run(nft("flush ruleset"));
	}

	private String nft(String arguments) {
		return String.join(" ", this.machine.host().command()) + " nft " + arguments;
	}

	private static boolean succeeds(String command) {
		try {
			Command.run(command);
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

}
