package io.roster.discovery.registration;

import java.util.Map;
import java.util.Optional;

import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class OperatorOverrideTests {

	private static final InstanceData UP = InstanceData.at("127.0.0.1", 8790).withMetadata(Map.of("zone", "a"));

	private static final InstanceData OUT = UP.withStatus(InstanceStatus.OUT_OF_SERVICE);

	private static final InstanceData DRAINING = UP.withStatus(InstanceStatus.DRAINING);

	@Test
	void anOperatorsStatusOverridesTheApplicationsUntilUpIsSet() {
		OperatorOverride out = OperatorOverride.NONE.mergeExternalWrite(UP, OUT, false, UP);
		assertThat(out.applyTo(UP)).isEqualTo(OUT);
		assertThat(out.mergeExternalWrite(OUT, UP, false, UP)).isEqualTo(OperatorOverride.NONE);
		assertThat(out.mergeExternalWrite(OUT, DRAINING, false, UP).applyTo(UP)).isEqualTo(DRAINING);
	}

	@Test
	void theApplicationsDrainingOverridesAnOperatorsStatus() {
		assertThat(OperatorOverride.NONE.mergeExternalWrite(UP, OUT, false, UP).applyTo(DRAINING)).isEqualTo(DRAINING);
	}

	@Test
	void anOperatorCannotRaiseAnInstanceThatTakesItselfOut() {
		assertThat(OperatorOverride.NONE.mergeExternalWrite(OUT, UP, false, OUT).applyTo(OUT)).isEqualTo(OUT);
	}

	@Test
	void anOperatorsMetadataChangesSurviveUpdatesByTheApplication() {
		InstanceData said = UP.withMetadata(Map.of("weight", "0"));
		OperatorOverride override = OperatorOverride.NONE.mergeExternalWrite(UP, said, false, UP);
		assertThat(override.applyTo(UP)).isEqualTo(said);
		assertThat(override.applyTo(UP.withMetadata(Map.of("zone", "b", "weight", "5", "rack", "1"))).metadata())
			.isEqualTo(Map.of("weight", "0", "rack", "1"));
		assertThat(override.mergeExternalWrite(said, UP, false, UP)).isEqualTo(OperatorOverride.NONE);
	}

	@Test
	void aMetadataChangeDoesNotOverrideTheStatus() {
		InstanceData weightless = OUT.withMetadata(Map.of("zone", "a", "weight", "0"));
		OperatorOverride override = OperatorOverride.NONE.mergeExternalWrite(OUT, weightless, false, OUT);
		assertThat(override.applyTo(UP).status()).isEqualTo(InstanceStatus.UP);
		assertThat(override.metadata()).isEqualTo(Map.of("weight", Optional.of("0")));
	}

	@Test
	void metadataAndTheSameStatusTogetherSetBoth() {
		InstanceData weightless = OUT.withMetadata(Map.of("zone", "a", "weight", "0"));
		assertThat(OperatorOverride.NONE.mergeExternalWrite(OUT, weightless, true, OUT).applyTo(UP))
			.isEqualTo(weightless);
	}

	@Test
	void anUnchangedStatusBecomesAnOverrideOnlyIfMarkedAsSet() {
		assertThat(OperatorOverride.NONE.mergeExternalWrite(OUT, OUT, true, OUT).applyTo(UP)).isEqualTo(OUT);
		assertThat(OperatorOverride.NONE.mergeExternalWrite(OUT, OUT, false, OUT).applyTo(UP)).isEqualTo(UP);
	}

}
