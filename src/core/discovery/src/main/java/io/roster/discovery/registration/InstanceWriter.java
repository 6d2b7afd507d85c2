package io.roster.discovery.registration;

import java.time.Instant;

import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.UriSpec;
import org.jspecify.annotations.Nullable;

/**
 * Serializes the instance data of one registration.
 *
 * @param service the name of the service
 * @param registrationId the unique id of the registration
 * @param since the time at which the registration was requested
 * @param uriSpec the template for the URI of the instance
 */
record InstanceWriter(String service, String registrationId, Instant since, UriSpec uriSpec) {

	/**
	 * Returns the JSON of a znode with the given data and the details of this
	 * registration.
	 * @throws IllegalArgumentException if the result is too large
	 */
	byte[] serialize(InstanceData data) {
		return InstanceFormat.write(this.service, this.registrationId, this.since, data, this.uriSpec);
	}

	/**
	 * Returns whether the data is a JSON object whose registration id equals this
	 * registration's, even if another client has modified the data since.
	 */
	boolean matchesRegistration(byte @Nullable [] bytes) {
		return bytes != null && InstanceFormat.registrationId(bytes).filter(this.registrationId::equals).isPresent();
	}

}
