package io.roster.registry.instances.imports;

import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.Layout;
import io.roster.registry.instances.model.ClientRegistration;
import io.roster.registry.instances.model.HealthCheck;
import io.roster.registry.instances.model.InstanceView;
import io.roster.registry.shared.secrets.MetadataAccess;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.BeanUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** Fails if an instance loses a component on its way from another registry. */
class ImportedComponentsTests {

	private static final JsonMapper JSON = JsonMapper.shared();

	@Test
	void theApiAndItsReaderKeepEveryComponentOfTheData() throws Exception {
		Instance instance = Instance.of("id", "bikesvc", null, "/services/bikesvc/id", data(), null, Layout.CURATOR, 1,
				null, null, false);
		Map<String, InstanceData> imported = new HashMap<>();
		RemoteRegistry.addIfImportable(JSON.valueToTree(InstanceView.of(instance, MetadataAccess.REAL)), imported);
		assertThat(imported).containsEntry("id", data());
	}

	@Test
	void aCopyOfARegistrationKeepsEveryComponent() throws Exception {
		List<HealthCheck> checks = List.of(new HealthCheck("id", "name", HealthCheck.State.PASSING, "", 0, 1, 1, null));
		ClientRegistration registration = complete(ClientRegistration.class, "bikesvc", data(), Duration.ofMinutes(1),
				JSON.createObjectNode().put("id", "one"), checks);
		assertThat(registration.copy(data(), registration.ttl(), checks)).isEqualTo(registration);
	}

	private static InstanceData data() throws NoSuchMethodException {
		return complete(InstanceData.class, "127.0.0.1", 8443, true, InstanceStatus.DRAINING, Map.of("zone", "a"));
	}

	/**
	 * Calls the canonical constructor, because a shorter one would hide a new component.
	 */
	private static <T extends Record> T complete(Class<T> type, Object... values) throws NoSuchMethodException {
		Class<?>[] types = Arrays.stream(type.getRecordComponents())
			.map(RecordComponent::getType)
			.toArray(Class<?>[]::new);
		assertThat(values).as("a value other than the default for each component of %s", type).hasSameSizeAs(types);
		return BeanUtils.instantiateClass(type.getConstructor(types), values);
	}

}
