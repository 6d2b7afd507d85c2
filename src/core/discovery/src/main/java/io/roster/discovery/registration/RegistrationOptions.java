package io.roster.discovery.registration;

import java.util.UUID;

import io.roster.discovery.ServiceName;
import io.roster.discovery.UriSpec;

/**
 * The options of a {@link Registration}. They cannot be changed later. Immutable.
 *
 * @param instanceId the {@code id} in the data of the instance. In Curator's layout, it
 * is also the name of the znode. Each instance of a service needs an id of its own
 * @param uriSpec how clients such as Curator build the address of the instance, for
 * example <code>{scheme}://{address}:{port}</code>
 */
public record RegistrationOptions(String instanceId, String uriSpec) {

	/**
	 * Checks the values.
	 * @throws IllegalArgumentException if the id cannot be the name of a znode, or the
	 * braces in {@code uriSpec} are not balanced
	 */
	public RegistrationOptions {
		ServiceName.requireNode("the id of an instance", instanceId);
		UriSpec.parse(uriSpec);
	}

	/**
	 * Returns the default options: a new random UUID as the id, and the URI template of
	 * Spring Cloud ZooKeeper.
	 * @return the options, with a different id for each call
	 */
	public static RegistrationOptions defaults() {
		return new RegistrationOptions(UUID.randomUUID().toString(), UriSpec.DEFAULT);
	}

	/**
	 * Returns a copy of these options with the given instance id.
	 * @param instanceId the id of the instance
	 * @return the new options
	 */
	public RegistrationOptions withInstanceId(String instanceId) {
		return new RegistrationOptions(instanceId, this.uriSpec);
	}

	/**
	 * Returns a copy of these options with the given URI template.
	 * @param uriSpec the template from which clients build the URI of the instance
	 * @return the new options
	 */
	public RegistrationOptions withUriSpec(String uriSpec) {
		return new RegistrationOptions(this.instanceId, uriSpec);
	}

}
