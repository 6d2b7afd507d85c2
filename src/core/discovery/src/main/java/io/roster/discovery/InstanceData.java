package io.roster.discovery;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The data that an instance registers. Immutable. Begin with {@link #at}, and change
 * single values by the {@code with} methods.
 *
 * @param address a host name or an IP address. The brackets of an IPv6 address are
 * removed. {@code null} for an instance without an address
 * @param port from 1 to 65535; {@code null} if there is no address
 * @param secure whether the instance uses TLS
 * @param status whether the instance takes new requests
 * @param metadata further details, for example the zone. The key {@value #STATUS_KEY} is
 * reserved for the status, and is left out. So are entries with the value {@code null}.
 * Half a surrogate pair becomes U+FFFD, because UTF-8 cannot represent it
 */
public record InstanceData(@Nullable String address, @Nullable Integer port, boolean secure, InstanceStatus status,
		Map<String, String> metadata) {

	/**
	 * The metadata key of the status, as in Spring Cloud ZooKeeper.
	 */
	public static final String STATUS_KEY = "instance_status";

	/**
	 * The metadata key that says: an operator has set the status, though it may be the
	 * same as before. An application never writes it.
	 */
	static final String STATUS_SET_KEY = "instance_status_set";

	/** By characters, so that this finds no half of a whole pair. */
	private static final Pattern HALF_PAIR = Pattern.compile("\\p{Cs}");

	/** An instance without an endpoint. */
	static final InstanceData NONE = new InstanceData(null, null, false, InstanceStatus.UP, Map.of());

	/**
	 * Checks and copies the values.
	 * @throws IllegalArgumentException if the address is not a host, if the port is out
	 * of range, or if only one of the two is given
	 */
	public InstanceData {
		if ((address == null) != (port == null)) {
			throw new IllegalArgumentException(
					"an endpoint is an address and a port, not address=" + address + " and port=" + port);
		}
		address = withoutBrackets(address);
		if (address != null && !Endpoint.isHost(address)) {
			throw new IllegalArgumentException(
					"the address must be a host name or an IP address, not '" + address + "'");
		}
		if (port != null && !Endpoint.isPort(port)) {
			throw new IllegalArgumentException("the port must be from 1 to 65535, not " + port);
		}
		Map<String, String> copy = new LinkedHashMap<>();
		metadata.forEach((key, value) -> {
			// A map of an application may have null, whatever its type says.
			if (value != null) {
				copy.put(repair(key), repair(value));
			}
		});
		copy.remove(STATUS_KEY);
		copy.remove(STATUS_SET_KEY);
		metadata = Collections.unmodifiableMap(copy);
	}

	/** An IPv6 address has them in a URL. */
	private static @Nullable String withoutBrackets(@Nullable String address) {
		return (address != null && address.startsWith("[") && address.endsWith("]") && address.contains(":"))
				? address.substring(1, address.length() - 1) : address;
	}

	/** Mirrors do so for every instance: the pattern is only for the rare text. */
	private static String repair(String text) {
		for (int i = 0; i < text.length(); i++) {
			if (Character.isSurrogate(text.charAt(i))) {
				return HALF_PAIR.matcher(text).replaceAll("\uFFFD");
			}
		}
		return text;
	}

	/**
	 * Returns the data of an instance that is UP, without TLS and without metadata.
	 * @param address a host name or an IP address
	 * @param port from 1 to 65535
	 * @return the data
	 */
	public static InstanceData at(String address, int port) {
		return new InstanceData(address, port, false, InstanceStatus.UP, Map.of());
	}

	/**
	 * Returns the same data with another address.
	 * @param address a host name or an IP address; {@code null} only if there is no port
	 * @return the new data
	 * @throws IllegalArgumentException if the address is not a host, or if the new data
	 * would have only an address or only a port
	 */
	public InstanceData withAddress(@Nullable String address) {
		return copy(address, this.secure, this.status, this.metadata);
	}

	/**
	 * Returns the same data with or without TLS.
	 * @param secure whether the instance uses TLS
	 * @return the new data
	 */
	public InstanceData withSecure(boolean secure) {
		return copy(this.address, secure, this.status, this.metadata);
	}

	/**
	 * Returns the same data with another status.
	 * @param status the status
	 * @return the new data
	 */
	public InstanceData withStatus(InstanceStatus status) {
		return copy(this.address, this.secure, status, this.metadata);
	}

	/**
	 * Returns the same data with other metadata.
	 * @param metadata all metadata, also the entries that stay the same
	 * @return the new data
	 */
	public InstanceData withMetadata(Map<String, String> metadata) {
		return copy(this.address, this.secure, this.status, metadata);
	}

	/** Creates every copy, so that a new component is passed on in one place. */
	private InstanceData copy(@Nullable String address, boolean secure, InstanceStatus status,
			Map<String, String> metadata) {
		return new InstanceData(address, this.port, secure, status, metadata);
	}

}
