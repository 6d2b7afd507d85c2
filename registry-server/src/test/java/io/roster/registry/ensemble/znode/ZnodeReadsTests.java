package io.roster.registry.ensemble.znode;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ZnodeReadsTests {

	private final ZnodeReads reads = new ZnodeReads(2);

	private final List<String> begun = new ArrayList<>();

	@Test
	void moreThanTheMemoryHoldsWaitForTheirTurn() {
		Runnable first = turn("first");
		Runnable impatient = turn("impatient");
		this.reads.begin(first);
		this.reads.begin(turn("second"));
		this.reads.begin(impatient);
		this.reads.begin(turn("third"));
		assertThat(this.begun).containsExactly("first", "second");
		this.reads.end(impatient);
		this.reads.end(first);
		assertThat(this.begun).containsExactly("first", "second", "third");
	}

	private Runnable turn(String name) {
		return () -> this.begun.add(name);
	}

}
