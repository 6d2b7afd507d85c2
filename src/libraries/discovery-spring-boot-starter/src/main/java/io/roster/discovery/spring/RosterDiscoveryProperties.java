package io.roster.discovery.spring;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

import io.roster.discovery.Layout;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for service discovery. The ensemble address and the session
 * timeout are configured through Spring Cloud ZooKeeper
 * ({@code spring.cloud.zookeeper.*}), as are the address and metadata of this instance
 * ({@code spring.cloud.zookeeper.discovery.*}).
 *
 * @param enabled whether Roster provides the instances for Spring Cloud's service
 * discovery
 * @param root the znode below which instances are registered and discovered
 * @param follow whether to discover the instances of other services. Set to false for an
 * application that calls no other service: it still registers, but discovers only its own
 * instance
 * @param services the services whose instances are read on startup. Any other service is
 * read when it is first called. Use * to read all services, for example for a dashboard
 * @param startupWait the maximum time after startup for which instance lookups wait for
 * the list to be loaded
 * @param drainGrace the time between the removal of the instance from the lists and the
 * shutdown of the web server. The application keeps serving requests during this time
 * @param curatorLayout whether to also discover instances of plain Spring Cloud ZooKeeper
 * and Curator applications, which register below spring.cloud.zookeeper.discovery.root
 * @param suspectGrace how long instances stay listed as suspects when more than half of
 * the instances of a service disappear at once. Set to 0s to remove them immediately
 * @param snapshotFile the file in which the latest instance lists are saved, so that the
 * application can start with them while the ensemble is unreachable. By default, no file
 * is written
 * @param layout where this instance is registered. sequential: below
 * roster.discovery.root, where ZooKeeper sends each change to every application.
 * by-service: below spring.cloud.zookeeper.discovery.root, where it sends a change only
 * to the callers of the service
 * @param registerIn where this instance is registered, overriding
 * roster.discovery.layout. both: in both layouts, for programs that read only one of them
 * @param health how the health of the application affects the status of this instance
 * @param failover how a request is handled when its instance cannot be reached
 */
@ConfigurationProperties("roster.discovery")
public record RosterDiscoveryProperties(@DefaultValue("true") boolean enabled, @DefaultValue("/servers") String root,
		@DefaultValue("true") boolean follow, @DefaultValue List<String> services,
		@DefaultValue("3s") Duration startupWait, @DefaultValue("1s") Duration drainGrace,
		@DefaultValue("true") boolean curatorLayout, @DefaultValue("30s") Duration suspectGrace,
		@Nullable Path snapshotFile, @DefaultValue("sequential") InstanceLayout layout, @Nullable RegisterIn registerIn,
		@DefaultValue Health health, @DefaultValue Failover failover) {

	/**
	 * Returns whether {@code services} contains {@code *}, which requests all services
	 * rather than only those that the application calls.
	 */
	boolean readsAll() {
		return this.services.contains("*");
	}

	/**
	 * Returns the layouts in which this instance is registered, as determined by
	 * {@code registerIn} or, if that is not set, by {@code layout}.
	 * @return one or both layouts
	 */
	public Set<Layout> registersIn() {
		if (this.registerIn == RegisterIn.BOTH) {
			return EnumSet.allOf(Layout.class);
		}
		if (this.registerIn == null && this.layout == InstanceLayout.BY_SERVICE) {
			return EnumSet.of(Layout.CURATOR);
		}
		return EnumSet.of(Layout.SEQUENTIAL);
	}

	/**
	 * The znode layout in which this instance is registered.
	 */
	public enum InstanceLayout {

		/**
		 * Register as {@code /servers/<service><sequence>}.
		 */
		SEQUENTIAL,

		/**
		 * Register as {@code /services/<service>/<id>}.
		 */
		BY_SERVICE

	}

	/**
	 * The roots below which this instance is registered.
	 */
	public enum RegisterIn {

		/**
		 * Register only below {@code roster.discovery.root}.
		 */
		SEQUENTIAL,

		/**
		 * Also register below {@code spring.cloud.zookeeper.discovery.root}, where
		 * applications that use plain Spring Cloud ZooKeeper or Curator can discover the
		 * instance.
		 */
		BOTH

	}

	/**
	 * Properties that tie the status of this instance to the health of the application.
	 * The instance is OUT_OF_SERVICE while the health is DOWN or OUT_OF_SERVICE. Requires
	 * Spring Boot Actuator.
	 *
	 * @param enabled whether the status of this instance follows the health of the
	 * application
	 * @param group the health group that determines the status. The group must not
	 * contain a check that calls another service: two services that check each other
	 * would wait for each other forever
	 * @param interval the delay between two health checks. A check that does not complete
	 * within two intervals counts as DOWN
	 */
	public record Health(@DefaultValue("true") boolean enabled, @DefaultValue(READINESS) String group,
			@DefaultValue("5s") Duration interval) {

		public static final String READINESS = "readiness";

	}

	/**
	 * Properties for retrying a request when its instance cannot be reached.
	 *
	 * @param enabled whether a failed request is sent to the next instance. Applies to
	 * requests that were never sent, and to idempotent requests that received no response
	 * @param maxAttempts the maximum number of instances to which one request is sent
	 */
	public record Failover(@DefaultValue("true") boolean enabled, @DefaultValue("5") int maxAttempts) {
	}

}
