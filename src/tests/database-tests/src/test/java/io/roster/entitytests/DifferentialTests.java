package io.roster.entitytests;

import java.io.IOException;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import org.springframework.dao.ConcurrencyFailureException;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs random programs twice: with {@code @WithLock}, and with a {@code LockClient}
 * around the same methods. {@code -Dentities.programs} sets the number of programs of the
 * variants.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DifferentialTests {

	private static final int PROGRAMS = Integer.getInteger("entities.programs", 100);

	private static final int FEW_PROGRAMS = 20;

	@AutoClose
	private final Store store;

	DifferentialTests() throws IOException {
		this.store = new Store();
	}

	@Test
	void withoutContentionTheRowsAreEqualAndNothingFails() {
		compareWithoutContention(FEW_PROGRAMS);
	}

	@Test
	@Tag("variant")
	void withoutContentionManyProgramsHaveEqualRows() {
		compareWithoutContention(PROGRAMS);
	}

	private void compareWithoutContention(int programs) {
		for (int seed = 0; seed < programs; seed++) {
			Program.Outcome plain = new Program(this.store, seed, false).run(false);
			Program.Outcome annotated = new Program(this.store, seed, true).run(false);
			String program = "seed " + seed + ": " + plain.steps();
			assertThat(plain.failure()).as(program).isNull();
			assertThat(annotated.failure()).as(program).isNull();
			assertThat(annotated.rows()).as(program).isEqualTo(plain.rows());
		}
	}

	@Test
	void withASecondWriterNoCommittedOutcomeIsWorse() {
		compareWithASecondWriter(FEW_PROGRAMS);
	}

	@Test
	@Tag("variant")
	void withASecondWriterNoneOfManyProgramsIsWorse() {
		compareWithASecondWriter(PROGRAMS);
	}

	private void compareWithASecondWriter(int programs) {
		int better = 0;
		for (int seed = 0; seed < programs; seed++) {
			Program.Outcome plain = new Program(this.store, seed, false).run(true);
			Program.Outcome annotated = new Program(this.store, seed, true).run(true);
			String program = "seed " + seed + ": " + plain.steps();
			if (annotated.failure() != null) {
				assertThat(annotated.failure()).as(program).isInstanceOf(ConcurrencyFailureException.class);
				continue;
			}
			assertThat(plain.failure()).as("optimistic locking in " + program).isNull();
			for (Cell cell : Cell.values()) {
				long lost = plain.marks().getOrDefault(cell, 0L) & ~annotated.marks().getOrDefault(cell, 0L);
				assertThat(lost).as("lost writes of " + cell + " in " + program).isZero();
			}
			if (!annotated.marks().equals(plain.marks())) {
				better++;
			}
		}
		assertThat(better).as("programs in which a refresh has saved a write").isPositive();
	}

}
