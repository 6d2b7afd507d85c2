package io.roster.registry.ensemble.backup;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The heap has room for 900 bytes, of which 600 are garbage at first. */
class HeapShareTests {

	private long heldBytes;

	private int collections;

	private final HeapShare share = new HeapShare(() -> ((this.collections > 0) ? 900 : 300) - this.heldBytes,
			() -> this.collections++);

	@Test
	void aTaskThatFitsBesideTheGarbageForcesNoCollection() {
		assertThat(this.share.hasRoomFor(100)).isTrue();
		assertThat(holds(100)).isTrue();
		assertThat(this.collections).isZero();
	}

	@Test
	void garbageDoesNotCountAgainstATask() {
		assertThat(this.share.hasRoomFor(300)).isTrue();
		assertThat(this.share.hasRoomFor(301)).isFalse();
		assertThat(this.collections).isOne();
	}

	@Test
	void aGrowingTaskGetsTheSameShareWithOneCollection() {
		for (long bytes = 1; bytes <= 300; bytes++) {
			assertThat(holds(bytes)).isTrue();
		}
		assertThat(holds(301)).isFalse();
		assertThat(this.collections).isOne();
	}

	private boolean holds(long bytes) {
		this.heldBytes = bytes;
		return this.share.mayKeep(bytes);
	}

}
