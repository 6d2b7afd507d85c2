package io.roster.demo.consumer;

import java.time.Instant;
import java.util.Locale;
import java.util.Map;

import io.roster.discovery.Instance;
import org.jspecify.annotations.Nullable;

/**
 * The JSON representation of an instance, in the format of registry-server.
 *
 * @param id the name of the instance's znode
 * @param name the name of the service
 * @param sequence the sequence number that ZooKeeper assigned to the znode
 * @param path the path of the znode
 * @param address the address of the instance, or {@code null} if it has no endpoint
 * @param port the port, which is {@code null} if and only if the address is
 * @param secure whether the instance uses TLS
 * @param status {@code UP}, {@code DRAINING} or {@code OUT_OF_SERVICE}
 * @param metadata the metadata that the instance has registered
 * @param registeredAt the creation time of the znode
 * @param layout {@code sequential} or {@code curator}
 * @param suspect whether the znode is gone, but the instance is kept because it may still
 * be running
 */
record InstanceView(String id, String name, @Nullable Integer sequence, String path, @Nullable String address,
		@Nullable Integer port, boolean secure, String status, Map<String, String> metadata,
		@Nullable Instant registeredAt, String layout, boolean suspect) {

	static InstanceView of(Instance instance) {
		return new InstanceView(instance.id(), instance.name(), instance.sequence(), instance.path(),
				instance.address(), instance.port(), instance.secure(), instance.status().name(), instance.metadata(),
				instance.registeredAt(), instance.layout().name().toLowerCase(Locale.ROOT), instance.suspect());
	}

}
