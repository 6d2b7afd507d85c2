package io.roster.discovery;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;

import io.roster.coordination.Node;
import io.roster.discovery.reserve.ReserveFormat;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Fails if a copy or a stored form drops a component of an instance. */
class InstanceCopiesTests {

	private final InstanceData data = Samples.of(InstanceData.class);

	private final Instance instance = Samples.of(Instance.class);

	@Test
	void aCopyOfTheDataChangesOneComponent() {
		assertChangesOnly("address", "other", this.data.withAddress("other"));
		assertChangesOnly("secure", false, this.data.withSecure(false));
		assertChangesOnly("status", InstanceStatus.UP, this.data.withStatus(InstanceStatus.UP));
		assertChangesOnly("metadata", Map.of(), this.data.withMetadata(Map.of()));
	}

	@Test
	void aCopyOfAnInstanceKeepsEveryComponent() {
		assertThat(this.instance.asSuspect()).isEqualTo(this.instance);
		assertThat(this.instance.withData(this.data)).isEqualTo(this.instance);
	}

	@Test
	void aZnodeKeepsEveryComponent() {
		byte[] stored = InstanceFormat.write("name", "id", Instant.EPOCH, this.data);
		InstanceVersion read = Nodes.instance(this.instance.path(), 1, 0, new String(stored, StandardCharsets.UTF_8));
		assertThat(read.instance().data()).isEqualTo(this.data);
	}

	@Test
	void aReserveKeepsEveryComponent() {
		InstanceData up = this.data.withStatus(InstanceStatus.UP)
			.withMetadata(Map.of("zone", "a", ReserveFormat.CENTRE_KEY, "east"));
		byte[] stored = ReserveFormat.write(Map.of("id", up)).data();
		assertThat(ReserveFormat.read(new Node(ReserveFormat.ROOT + "/name/east", 1, null, stored))).containsEntry("id",
				up);
	}

	private void assertChangesOnly(String component, Object value, InstanceData copy) {
		assertThat(copy).hasFieldOrPropertyWithValue(component, value);
		assertThat(copy).usingRecursiveComparison().ignoringFields(component).isEqualTo(this.data);
	}

}
