package io.roster.registry.instances.model;

import java.time.Instant;
import java.util.Locale;
import java.util.Map;

import io.roster.discovery.Instance;
import io.roster.registry.shared.secrets.MetadataAccess;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The representation of an instance in the HTTP API.
 *
 * @param id the name of the instance znode
 * @param name the name of the service
 * @param sequence the sequence number, or {@code null} if the instance has none
 * @param path the path of the instance znode
 * @param address a host name or an IP address, or {@code null} if the instance has no
 * endpoint
 * @param port the port from 1 to 65535; {@code null} if and only if the address is
 * {@code null}
 * @param secure whether the instance uses TLS
 * @param status {@code UP}, {@code DRAINING} or {@code OUT_OF_SERVICE}
 * @param metadata the metadata of the instance. The role {@code viewer} gets masks in
 * place of secrets
 * @param registeredAt when the znode was created
 * @param layout {@code sequential} or {@code curator}
 * @param suspect whether the instance is still listed although its znode is gone, because
 * the instance may still be running
 * @param registeredBy {@code zookeeper}, {@code rest}, or the protocol of another
 * registry's client
 * @param registration the identifier of the registration, see {@link #registrationOf}
 * @param statusSetting the operator who set the status, or {@code null} if no operator
 * did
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
	 * Creates the view of an instance. The metadata entries that record who set the
	 * status are shown as the status setting instead of as metadata.
	 * @param instance the instance
	 * @param access the access of the caller that gets the view
	 * @return the view
	 */
	public static InstanceView of(Instance instance, MetadataAccess access) {
		return new InstanceView(instance.id(), instance.name(), instance.sequence(), instance.path(),
				instance.address(), instance.port(), instance.secure(), instance.status().name(),
				access.show(StatusSetting.metadataOf(instance)), instance.registeredAt(),
				instance.layout().name().toLowerCase(Locale.ROOT), instance.suspect(),
				RegistrationKey.clientOf(instance.registrationId()), registrationOf(instance),
				StatusSetting.of(instance));
	}

	/**
	 * Returns an identifier of the registration to which an operator's status applies.
	 * For an application with its own session, the identifier consists of the
	 * registration id, the endpoint and the registration time, so it stays the same when
	 * the application loses the session and registers again. An instance that was
	 * registered over HTTP, or lacks the id or the time, is identified by the transaction
	 * that created its znode.
	 * @param instance the instance
	 * @return a unique identifier. A restarted process gets a new one, even with the same
	 * instance-id
	 */
	public static String registrationOf(Instance instance) {
		String id = instance.registrationId();
		Instant time = instance.registrationTime();
		if (id == null || time == null || RegistrationKey.isOverHttp(id)) {
			return Long.toString(instance.czxid());
		}
		return id + "@" + instance.address() + ":" + instance.port() + "@" + time.toEpochMilli();
	}

}
