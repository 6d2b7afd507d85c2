package io.roster.registry.ensemble.znode;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ZnodeReadsTests {

	private final ZnodeReads reads = new ZnodeReads(2);

	private final List<String> begun = new ArrayList<>();

	@Test
	void readsBeyondTheMemoryLimitAreQueued() {
		Runnable first = turn("first");
		Runnable impatient = turn("impatient");
		this.reads.submit(first);
		this.reads.submit(turn("second"));
		this.reads.submit(impatient);
		this.reads.submit(turn("third"));
		assertThat(this.begun).containsExactly("first", "second");
		this.reads.finish(impatient);
		this.reads.finish(first);
		assertThat(this.begun).containsExactly("first", "second", "third");
	}

	private Runnable turn(String name) {
		return () -> this.begun.add(name);
	}

}
