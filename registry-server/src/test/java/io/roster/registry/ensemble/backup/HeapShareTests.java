package io.roster.registry.ensemble.backup;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class HeapShareTests {

	private static final long MB = 1024 * 1024;

	private long heldBytes;

	private int measurements;

	private final HeapShare share = new HeapShare(() -> {
		this.measurements++;
		return 210 * MB - this.heldBytes;
	});

	@Test
	void aSmallTaskDoesNotPauseTheServer() {
		assertThat(this.share.allows(HeapShare.UNMEASURED_BYTES)).isTrue();
		assertThat(this.measurements).isZero();
	}

	@Test
	void aLargeTaskGetsAThirdOfTheFreeHeap() {
		assertThat(this.share.allows(70 * MB)).isTrue();
		assertThat(this.share.allows(70 * MB + 1)).isFalse();
		assertThat(this.measurements).isOne();
	}

	@Test
	void aGrowingTaskKeepsItsShareEvenIfItHoldsTwiceItsEstimate() {
		for (long estimate = 0; estimate <= 69 * MB; estimate += MB / 2) {
			this.heldBytes = 2 * estimate;
			assertThat(this.share.allows(estimate)).isTrue();
		}
		assertThat(this.share.allows(71 * MB)).isFalse();
		assertThat(this.measurements).isOne();
	}

}
