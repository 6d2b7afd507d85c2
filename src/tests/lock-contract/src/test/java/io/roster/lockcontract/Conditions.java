package io.roster.lockcontract;

import java.time.Duration;
import java.util.function.BooleanSupplier;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

import static org.assertj.core.api.Assertions.assertThat;

/** Waits for conditions, beside other tests that run at the same time. */
final class Conditions {

	private Conditions() {
	}

	static ConditionFactory await(String description) {
		return Awaitility.await(description).atMost(Settings.BOUND).pollInSameThread().dontCatchUncaughtExceptions();
	}

	/** Fails at the first violation. Awaitility's {@code during} would start again. */
	static void assertThroughout(Duration time, String description, BooleanSupplier condition) {
		await(description).during(time).until(() -> {
			assertThat(condition.getAsBoolean()).as(description).isTrue();
			return true;
		});
	}

}
