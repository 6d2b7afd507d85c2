package io.roster.lockservice;

import org.junit.jupiter.api.Tag;

/** The contract, on the connections of the lock client. */
@Tag("slow")
class ContractOnConnectionsTests extends RemoteContract {

	private static final Transport connections = Transport.connections();

	ContractOnConnectionsTests(SharedReplicas shared) {
		super(shared, connections);
	}

}
