package io.roster.coordination.znode;

import io.roster.coordination.MemoryConnection;
import io.roster.coordination.MemoryEnsemble;

/** The ensemble in memory behaves like a real one. */
class MemoryZnodesTests extends ZnodesContract {

	private final MemoryConnection connection = new MemoryConnection(new MemoryEnsemble(), false);

	@Override
	String root() {
		return "/root";
	}

	@Override
	Znodes znodes() {
		return this.connection.znodes();
	}

}
