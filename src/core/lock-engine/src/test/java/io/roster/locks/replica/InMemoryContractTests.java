package io.roster.locks.replica;

import io.roster.coordination.MemoryEnsemble;
import io.roster.locks.Locks;
import io.roster.locks.contract.MemoryLocks;
import io.roster.locks.contract.WholeContract;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

/** The contract, kept by one replica on an ensemble in memory. */
@Tag("slow")
@Tag("variant")
class InMemoryContractTests extends WholeContract {

	private static final ZooKeeperLocks locks = MemoryLocks.over(new MemoryEnsemble());

	@AfterAll
	static void stop() {
		locks.close();
		locks.close();
	}

	@Override
	protected Locks replica() {
		return locks;
	}

}
