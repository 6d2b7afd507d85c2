package io.roster.registry.instances.registration;

import java.time.Instant;
import java.util.Locale;
import java.util.Map;

import io.roster.discovery.Instance;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * An instance as the API shows it.
 *
 * @param id the name of its znode
 * @param name its service
 * @param sequence its number, {@code null} where it has none
 * @param path its znode
 * @param address a host name or an IP address, {@code null} for a member that names no
 * endpoint
 * @param port from 1 to 65535, {@code null} exactly when the address is
 * @param secure whether it speaks TLS
 * @param status UP, DRAINING or OUT_OF_SERVICE
 * @param metadata what it says about itself
 * @param registeredAt when its znode was created
 * @param layout sequential or curator
 * @param suspect whether the ensemble has no such node any more but its loss is doubted
 * @param registeredBy zookeeper, rest, or the protocol of another registry's client
 * @param registration names the registration, see {@link #registrationOf}
 * @param statusSetting who has set the status, {@code null} if no operator has
 */
@Schema(name = "Instance", description = "An instance of a service.",
		example = """
				{"id":"bikesvc0000000010","name":"bikesvc","sequence":10,"path":"/servers/bikesvc0000000010","address":"127.0.0.1",
				"port":8790,"secure":false,"status":"UP","metadata":{"zone":"a"},"registeredAt":"2026-01-01T12:00:00Z",
				"layout":"sequential","suspect":false,"registeredBy":"zookeeper",
				"registration":"5f0c7c2e-8f3b-4a53-9c0e-6a2f6f1f3f11@127.0.0.1:8790@1767268800000","statusSetting":null}""")
public record InstanceView(String id, String name, @Nullable Integer sequence, String path, @Nullable String address,
		@Nullable Integer port, boolean secure, String status, Map<String, String> metadata,
		@Nullable Instant registeredAt, String layout, boolean suspect,
		@Schema(description = "The client that registered the instance: zookeeper for a client with its own ZooKeeper "
				+ "session, such as an application with the starter, rest for this API, eureka or consul.",
				example = "zookeeper") String registeredBy,
		@Schema(description = "Identifies the registration. It stays the same if an application registers again after "
				+ "a lost session.",
				example = "5f0c7c2e-8f3b-4a53-9c0e-6a2f6f1f3f11@127.0.0.1:8790@1767268800000") String registration,
		@Schema(description = "The operator who has set the status. null if the status is the instance's own") @Nullable StatusSetting statusSetting) {

	/**
	 * Shows an instance.
	 * @param instance the instance
	 * @return its view
	 */
	public static InstanceView of(Instance instance) {
		return new InstanceView(instance.id(), instance.name(), instance.sequence(), instance.path(),
				instance.address(), instance.port(), instance.secure(), instance.status().name(),
				StatusSetting.metadataOf(instance), instance.registeredAt(),
				instance.layout().name().toLowerCase(Locale.ROOT), instance.suspect(),
				RegistrationKey.clientOf(instance.registrationId()), registrationOf(instance),
				StatusSetting.of(instance));
	}

	/**
	 * Names what keeps the status that an operator has set: an application, which may
	 * lose its session and register again, or else the znode of the instance.
	 * @param instance an instance
	 * @return a name that no other instance has. A process that restarts has another one,
	 * also with the same instance-id
	 */
	static String registrationOf(Instance instance) {
		String id = instance.registrationId();
		Instant time = instance.registrationTime();
		return (id != null && time != null && !RegistrationKey.isOverHttp(id))
				? id + "@" + instance.address() + ":" + instance.port() + "@" + time.toEpochMilli()
				: Long.toString(instance.czxid());
	}

}
