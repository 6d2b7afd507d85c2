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
 * Settings of service discovery. The address of the ensemble and the session timeout are
 * Spring Cloud ZooKeeper's own properties ({@code spring.cloud.zookeeper.*}). So are the
 * address and the metadata of the own instance
 * ({@code spring.cloud.zookeeper.discovery.*}).
 *
 * @param enabled whether Roster provides the instances for Spring Cloud's service
 * discovery
 * @param root the znode below which instances are registered and found
 * @param follow whether the application finds the instances of other services. Set false
 * for an application that calls no other service: it registers, and finds only its own
 * instance
 * @param services the services whose instances are read when the application starts. The
 * instances of any other service are read at the first call. Set * to read all services,
 * for example for a dashboard
 * @param startupWait the maximum time after the start that the first request for
 * instances waits until the list is loaded
 * @param drainGrace the time between the removal of the instance from the lists and the
 * shutdown of the web server. The application still answers requests during this time
 * @param curatorLayout whether instances of plain Spring Cloud ZooKeeper and Curator
 * applications are found too. They are registered below
 * spring.cloud.zookeeper.discovery.root
 * @param suspectGrace how long instances stay in the lists as suspects when more than
 * half of a service disappears at once. Set 0s to remove them immediately
 * @param snapshotFile a file in which the last lists are saved. The application can then
 * start with these lists while the ensemble is unreachable. By default no file is written
 * @param layout where the own instance is registered. sequential: below
 * roster.discovery.root, where ZooKeeper sends each change to every application.
 * by-service: below spring.cloud.zookeeper.discovery.root, where it sends a change only
 * to the callers of the service
 * @param registerIn where the own instance is registered, if that is not what
 * roster.discovery.layout says. both: in both layouts, for programs that read only one of
 * them
 * @param health how the status of the own instance follows the health of the application
 * @param failover what happens to a request when its instance cannot be reached
 */
@ConfigurationProperties("roster.discovery")
public record RosterDiscoveryProperties(@DefaultValue("true") boolean enabled, @DefaultValue("/servers") String root,
		@DefaultValue("true") boolean follow, @DefaultValue List<String> services,
		@DefaultValue("3s") Duration startupWait, @DefaultValue("1s") Duration drainGrace,
		@DefaultValue("true") boolean curatorLayout, @DefaultValue("30s") Duration suspectGrace,
		@Nullable Path snapshotFile, @DefaultValue("sequential") InstanceLayout layout, @Nullable RegisterIn registerIn,
		@DefaultValue Health health, @DefaultValue Failover failover) {

	/** Whether the instances of all services are read, and not only of those it calls. */
	boolean readsAll() {
		return this.services.contains("*");
	}

	/** The layouts in which the own instance is registered. */
	public Set<Layout> registersIn() {
		if (this.registerIn == RegisterIn.BOTH) {
			return EnumSet.allOf(Layout.class);
		}
		boolean byService = this.registerIn == null && this.layout == InstanceLayout.BY_SERVICE;
		return EnumSet.of(byService ? Layout.CURATOR : Layout.SEQUENTIAL);
	}

	/**
	 * How the own instance is registered.
	 */
	public enum InstanceLayout {

		/**
		 * As {@code /servers/<service><sequence>}.
		 */
		SEQUENTIAL,

		/**
		 * As {@code /services/<service>/<id>}.
		 */
		BY_SERVICE

	}

	/**
	 * Where the own instance is registered.
	 */
	public enum RegisterIn {

		/**
		 * Below {@code roster.discovery.root} only.
		 */
		SEQUENTIAL,

		/**
		 * Below {@code spring.cloud.zookeeper.discovery.root} too. There, applications
		 * with plain Spring Cloud ZooKeeper or Curator's discovery find the instance.
		 */
		BOTH

	}

	/**
	 * How the status of the own instance follows the health of the application. This
	 * needs Spring Boot's Actuator. The instance is OUT_OF_SERVICE while the health is
	 * DOWN or OUT_OF_SERVICE.
	 *
	 * @param enabled whether the status of the own instance follows the health of the
	 * application
	 * @param group the health group that decides. The group must not contain a check that
	 * calls another service: two services that check each other would wait for each other
	 * forever
	 * @param interval the pause between two health checks. A check without an answer for
	 * two intervals counts as DOWN
	 */
	public record Health(@DefaultValue("true") boolean enabled, @DefaultValue(READINESS) String group,
			@DefaultValue("5s") Duration interval) {

		public static final String READINESS = "readiness";

	}

	/**
	 * What happens to a request when its instance cannot be reached.
	 *
	 * @param enabled whether a failed request is sent to the next instance. Applies to
	 * requests that were never sent, and to idempotent requests without an answer
	 * @param maxAttempts the maximum number of instances to which one request is sent
	 */
	public record Failover(@DefaultValue("true") boolean enabled, @DefaultValue("5") int maxAttempts) {
	}

}
