package io.roster.discovery;

import java.time.Instant;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * A registered instance of a service, as its znode describes it. Immutable.
 *
 * @param id the name of the znode, for example {@code bikesvc0000000010}
 * @param name the name of the service
 * @param sequence the number that ZooKeeper appended to the name of the znode;
 * {@code null} if there is none
 * @param path the absolute path of the znode
 * @param address a host name or an IP address, IPv6 without brackets; {@code null} if the
 * instance has no address
 * @param port from 1 to 65535; {@code null} if the instance has no address
 * @param secure whether the instance uses TLS
 * @param status whether the instance takes new requests
 * @param metadata further details, for example the zone. Unmodifiable
 * @param registeredAt when the znode was created, by ZooKeeper's clock; {@code null} if
 * the znode is too large to be read
 * @param layout the layout in which the instance was found
 * @param czxid the number of the transaction that created the znode; -1 if unknown. The
 * path and this number together identify the instance
 * @param registrationId identifies the registration that wrote the znode; {@code null} if
 * the data has no such id. If an instance has several znodes, all have the same id
 * @param registrationTime when the application began this registration, by its own clock;
 * {@code null} if unknown. The time stays the same after a lost session, and is another
 * one after a restart of the process
 * @param suspect whether the znode has disappeared together with most of its service, see
 * {@link io.roster.discovery.directory.Directory}. A suspect can get requests. Skip it
 * after the first refused connection
 */
public record Instance(String id, String name, @Nullable Integer sequence, String path, @Nullable String address,
		@Nullable Integer port, boolean secure, InstanceStatus status, Map<String, String> metadata,
		@Nullable Instant registeredAt, Layout layout, long czxid, @Nullable String registrationId,
		@Nullable Instant registrationTime, boolean suspect) {

	/**
	 * The metadata key of the zone, as in Spring Cloud LoadBalancer.
	 */
	public static final String ZONE_KEY = "zone";

	/**
	 * The metadata key of the weight, as in Spring Cloud LoadBalancer.
	 */
	public static final String WEIGHT_KEY = "weight";

	/**
	 * The metadata key of the time after its registration in which the share of an
	 * instance grows, for example {@code PT1M} or {@code 60s}.
	 */
	public static final String WARM_UP_KEY = "warm-up";

	/** The metadata with the port of a gRPC server beside the web server. */
	public static final String GRPC_PORT_KEY = "gRPC_port";

	/**
	 * The metadata with the name in the certificate of a gRPC server, if not its address.
	 */
	public static final String GRPC_AUTHORITY_KEY = "gRPC_authority";

	private static final int USUAL_WEIGHT = 1;

	/**
	 * Creates an instance from its registered data and the details of its znode.
	 * @param id the name of the znode
	 * @param name the name of the service
	 * @param sequence see {@link #sequence()}
	 * @param path the absolute path of the znode
	 * @param data the registered data
	 * @param registeredAt see {@link #registeredAt()}
	 * @param layout the layout in which the instance was found
	 * @param czxid see {@link #czxid()}
	 * @param registrationId see {@link #registrationId()}
	 * @param registrationTime see {@link #registrationTime()}
	 * @param suspect see {@link #suspect()}
	 * @return the instance
	 */
	public static Instance of(String id, String name, @Nullable Integer sequence, String path, InstanceData data,
			@Nullable Instant registeredAt, Layout layout, long czxid, @Nullable String registrationId,
			@Nullable Instant registrationTime, boolean suspect) {
		return new Instance(id, name, sequence, path, data.address(), data.port(), data.secure(), data.status(),
				data.metadata(), registeredAt, layout, czxid, registrationId, registrationTime, suspect);
	}

	/**
	 * Returns the registered data, without the details of the znode.
	 * @return a copy of the data
	 */
	public InstanceData data() {
		return new InstanceData(this.address, this.port, this.secure, this.status, this.metadata);
	}

	/**
	 * Whether the instance can get new requests.
	 * @return {@code true} if the instance has an address and is UP
	 */
	public boolean routable() {
		return this.address != null && this.port != null && this.status == InstanceStatus.UP;
	}

	/**
	 * Returns the zone of the instance.
	 * @return the metadata {@value #ZONE_KEY}, or {@code null} if there is none
	 */
	public @Nullable String zone() {
		String zone = this.metadata.get(ZONE_KEY);
		return (zone != null && !zone.isBlank()) ? zone.strip() : null;
	}

	/**
	 * Returns the weight of the instance. An instance with the weight 3 gets three times
	 * as many requests as one with the weight 1.
	 * @return the metadata {@value #WEIGHT_KEY}; 1 if there is none, or if it is not a
	 * number from 0 on
	 */
	public int weight() {
		return weightOf(this.metadata);
	}

	/**
	 * Returns the weight in the metadata of an instance from any registry.
	 * @param metadata the metadata of the instance
	 * @return the weight, as described for {@link #weight()}
	 */
	public static int weightOf(Map<String, String> metadata) {
		String weight = metadata.get(WEIGHT_KEY);
		if (weight == null) {
			return USUAL_WEIGHT;
		}
		try {
			int number = Integer.parseInt(weight.strip());
			return (number >= 0) ? number : USUAL_WEIGHT;
		}
		catch (NumberFormatException ex) {
			// Any program may have written it.
			return USUAL_WEIGHT;
		}
	}

	Instance asSuspect() {
		return copy(data(), true);
	}

	/** The same instance, with other data. */
	Instance withData(InstanceData data) {
		return copy(data, this.suspect);
	}

	/** Creates every copy, so that a new component is passed on in one place. */
	private Instance copy(InstanceData data, boolean suspect) {
		return of(this.id, this.name, this.sequence, this.path, data, this.registeredAt, this.layout, this.czxid,
				this.registrationId, this.registrationTime, suspect);
	}

}
