package io.roster.registry.instances.registration;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The summary of one registration in the {@link RegistrationTable}. The parsed record is
 * not kept, because the mirror already has its bytes.
 *
 * @param instancePaths the paths of the instances that refer to the record, usually one
 * @param hasRecord whether the mirror has the record znode, readable or not
 * @param complete whether the mirrors have both an instance and a readable record
 * @param address the current or last address of the instance, or {@code null} if it is
 * unknown
 * @param share the usage that counts towards the limits, or {@code null} without a
 * readable record
 */
record RegistrationRow(List<String> instancePaths, boolean hasRecord, boolean complete,
		@Nullable ServiceAddress address, @Nullable RegistrationShare share) {

	static final RegistrationRow ABSENT = new RegistrationRow(List.of(), false, false, null, null);

	/**
	 * Returns the row for the new state of the registration. Keeps this row's address if
	 * the record still exists but the new state has no address.
	 */
	RegistrationRow next(List<String> instancePaths, StoredRegistration found) {
		boolean hasRecord = found.recordNode() != null;
		ServiceAddress address = found.address();
		if (address == null && hasRecord) {
			// After an expiry, the instance may disappear before the mirrored record has
			// the address.
			address = this.address;
		}
		return new RegistrationRow(List.copyOf(instancePaths), hasRecord, found.isComplete(), address,
				RegistrationShare.of(found));
	}

}
