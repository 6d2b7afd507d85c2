package io.roster.locks.audit;

import java.time.Clock;
import java.time.Duration;
import java.util.List;

import io.roster.coordination.MemoryConnection;
import io.roster.coordination.MemoryEnsemble;
import io.roster.coordination.znode.Journal;
import io.roster.locks.LockEvent;
import io.roster.locks.LocksUnavailableException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Whoever reads the records gets all of them, or none. */
class AuditRecordsTests {

	private final MemoryConnection connection = new MemoryConnection(new MemoryEnsemble(), false);

	private final AuditRecords records = new AuditRecords(
			new Journal(this.connection.mirror(AuditRecords.ROOT), this.connection::znodes), Clock.systemUTC());

	@Test
	void withoutAConnectionRecordsMayBeMissing() {
		for (int i = 0; i < 2; i++) {
			this.connection.znodes().commit(List.of(this.records.toChange(forced()).op()));
		}
		assertThat(this.records.read()).succeedsWithin(Duration.ZERO).satisfies((all) -> assertThat(all).hasSize(2));
		this.connection.disconnect();
		assertThat(this.records.read()).failsWithin(Duration.ZERO)
			.withThrowableThat()
			.withCauseInstanceOf(LocksUnavailableException.class);
	}

	private static LockEvent forced() {
		return new LockEvent.Ended("lock", "node", "lease", "alice", null, LockEvent.Cause.FORCED, null, "why", null, 1,
				null);
	}

}
