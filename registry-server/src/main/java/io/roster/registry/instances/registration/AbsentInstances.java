package io.roster.registry.instances.registration;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.instances.model.StatusSetting;
import lombok.AccessLevel;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Finds the {@linkplain AbsentInstance absent instances} in this replica's mirrors.
 */
@Component
@RequiredArgsConstructor(access = AccessLevel.PACKAGE)
public final class AbsentInstances {

	private final RegistrationTable table;

	/**
	 * Returns the absent instances, without the copies from other registries.
	 * @return the instances, in any order
	 */
	public List<AbsentInstance> all() {
		List<AbsentInstance> all = new ArrayList<>();
		for (String path : this.table.recordPaths()) {
			if (!this.table.instancePaths(path).isEmpty()) {
				continue;
			}
			String id = RegistrationRecord.id(path);
			if (!RegistrationKey.clientOf(id).equals(RegistrationKey.IMPORT)) {
				AbsentInstance absent = read(id, this.table.findInMirrors(path));
				if (absent != null) {
					all.add(absent);
				}
			}
		}
		return all;
	}

	private static @Nullable AbsentInstance read(String id, StoredRegistration stored) {
		ClientData client = stored.client();
		ServiceAddress address = stored.address();
		if (client == null || !client.isAway() || client.override() == null || address == null) {
			return null;
		}
		StatusSetting setting = StatusSetting.read(ClientData.applyEdits(Map.of(), client.edits()));
		return new AbsentInstance(id, address.service(), address.host(), address.port(),
				ClientStates.ipAddressIn(client.fields(), address.host()), client.override(), setting);
	}

}
