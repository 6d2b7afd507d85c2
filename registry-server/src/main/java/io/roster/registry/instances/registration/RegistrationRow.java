package io.roster.registry.instances.registration;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What the {@link RegistrationTable} keeps of one registration. The parsed record is not
 * kept, because the mirror already has its bytes.
 *
 * @param instancePaths the instances that name the record, usually one
 * @param hasRecord whether the znode of the record shows, readable or not
 * @param complete whether an instance and a readable record show
 * @param address where the instance is or was, {@code null} if that is not known
 * @param share what it takes of the limits, {@code null} without a readable record
 */
record RegistrationRow(List<String> instancePaths, boolean hasRecord, boolean complete,
		@Nullable ServiceAddress address, @Nullable RegistrationShare share) {

	static final RegistrationRow ABSENT = new RegistrationRow(List.of(), false, false, null, null);

	/** Returns the row that follows this one when the mirrors show a registration. */
	RegistrationRow next(List<String> instancePaths, Registration found) {
		boolean hasRecord = found.recordNode() != null;
		ServiceAddress address = found.address();
		if (address == null && hasRecord) {
			// After an expiry, the instance may go before the record has the address.
			address = this.address;
		}
		return new RegistrationRow(List.copyOf(instancePaths), hasRecord, found.isComplete(), address,
				RegistrationShare.of(found));
	}

}
