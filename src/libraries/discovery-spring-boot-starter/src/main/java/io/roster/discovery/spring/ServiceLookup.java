package io.roster.discovery.spring;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

import io.roster.coordination.Subscription;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceCatalog;
import io.roster.discovery.directory.ServiceList;
import io.roster.discovery.lane.Lanes;
import org.apache.curator.CuratorZookeeperClient;
import org.apache.curator.framework.CuratorFramework;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.cloud.client.ServiceInstance;

/**
 * Finds the instances of services for Spring Cloud's {@code DiscoveryClient} and load
 * balancer. The lists come from the {@link Directory}, in memory.
 * <p>
 * All methods accept the names that callers use: the name of the service in upper or
 * lower case, or an alias from {@code spring.cloud.zookeeper.dependencies}.
 * <p>
 * {@link #routable}, {@link #all} and {@link #services} can block in two cases:
 * <ul>
 * <li>While the application starts, they wait for the first names of services, for
 * {@code roster.discovery.startup-wait} at most.</li>
 * <li>The first call for a service waits until its instances are read, for 3 s at most.
 * After a wait without success, no call waits until ZooKeeper has answered.</li>
 * </ul>
 * They never block a thread of Reactor that must not block, or the event thread of
 * ZooKeeper. These threads get what is known, and can wait with {@link #ready(String)}
 * instead.
 */
public final class ServiceLookup {

	private static final Logger logger = LoggerFactory.getLogger(ServiceLookup.class);

	/**
	 * A bulk read takes milliseconds, and an election of the ensemble a second or two.
	 */
	private static final Duration FIRST_READ = Duration.ofSeconds(3);

	/** How ZooKeeper's client ends the name of the thread that brings all answers. */
	private static final String EVENT_THREAD = "-EventThread";

	private final Directory directory;

	private final ServiceNames names;

	private final CompletableFuture<Void> readFromEnsemble;

	/** Completes with the first names, or when the startup wait has passed. */
	private final CompletableFuture<Void> firstNames;

	/** By service: with its first list, or when that was waited for long enough. */
	private final Map<String, CompletableFuture<Void>> firstReads = new ConcurrentHashMap<>();

	/** The last read that was waited for in vain. Until it is done, nobody waits. */
	private volatile CompletableFuture<Void> unanswered = CompletableFuture.completedFuture(null);

	private final Map<String, RoutableList> routable = new ConcurrentHashMap<>();

	ServiceLookup(Directory directory, ServiceNames names, CuratorFramework client, Duration startupWait) {
		this.directory = directory;
		this.names = names;
		this.readFromEnsemble = directory.readFromEnsemble();
		this.firstNames = startupWait.isZero() ? CompletableFuture.completedFuture(null)
				: this.readFromEnsemble.copy()
					.orTimeout(startupWait.toMillis(), TimeUnit.MILLISECONDS)
					.exceptionally((failure) -> goOn(failure, client));
	}

	private @Nullable Void goOn(Throwable failure, CuratorFramework client) {
		if (failure instanceof TimeoutException) {
			logger.warn("{}. The application runs and tries again: until the instances are read, it is not registered "
					+ "and finds no services", explainUnread(client.getZookeeperClient()));
		}
		return null;
	}

	private String explainUnread(CuratorZookeeperClient client) {
		String refusal = this.directory.refusal();
		if (refusal != null) {
			return refusal;
		}
		String address = client.getCurrentConnectionString();
		return client.isConnected() ? "The instances are still being read from the ZooKeeper ensemble at " + address
				: "No ZooKeeper ensemble answers at " + address + " (spring.cloud.zookeeper.connect-string)";
	}

	/** Completes when the names can be had, or have been waited for long enough. */
	Mono<Void> ready() {
		return ready(this.firstNames);
	}

	/**
	 * Waits for the instances of a service, without blocking a thread.
	 * @param asked the name that the caller uses; the service need not exist
	 * @return completes when the instances are read, or when the maximum wait has passed.
	 * Never fails
	 */
	public Mono<Void> ready(String asked) {
		return ready(
				this.firstNames.isDone() ? firstRead(asked) : this.firstNames.thenCompose((first) -> firstRead(asked)));
	}

	/** What the subscriber does next is nothing for ZooKeeper's event thread. */
	static Mono<Void> ready(CompletableFuture<Void> wait) {
		return wait.isDone() ? Mono.empty() : Mono.fromFuture(wait, true).publishOn(Schedulers.parallel());
	}

	/**
	 * Reads a service of which only the name is loaded. A service without instances
	 * counts as loaded. So its first instance is read only at the next request.
	 */
	private CompletableFuture<Void> firstRead(String asked) {
		String service = this.names.find(asked);
		if (!this.readFromEnsemble.isDone() || this.directory.isLoaded(service)) {
			return CompletableFuture.completedFuture(null);
		}
		CompletableFuture<Void> read = this.firstReads.computeIfAbsent(service, this::startReading);
		return this.unanswered.isDone() ? read : CompletableFuture.completedFuture(null);
	}

	private CompletableFuture<Void> startReading(String service) {
		CompletableFuture<Void> read = this.directory.read(service);
		return read.copy().orTimeout(FIRST_READ.toMillis(), TimeUnit.MILLISECONDS).exceptionally((failure) -> {
			this.unanswered = read;
			return null;
		});
	}

	private static void await(CompletableFuture<Void> wait) {
		if (!wait.isDone() && !Schedulers.isInNonBlockingThread()
				&& !Thread.currentThread().getName().endsWith(EVENT_THREAD)) {
			wait.join();
		}
	}

	/**
	 * Returns the instances that can get requests: they are UP, and have a host and a
	 * port. The same list is returned until the service changes.
	 * @param asked the name that the caller uses; the service need not exist
	 * @return an unmodifiable list, empty if there is no such instance
	 */
	public List<ServiceInstance> routable(String asked) {
		return routable(all(asked));
	}

	/**
	 * Returns the instances that can get requests, if they have been read. Never blocks.
	 * @param asked the name that the caller uses; the service need not exist
	 * @return the list of {@link #routable(String)}, or {@code null} if it is not loaded
	 */
	public @Nullable List<ServiceInstance> routableIfLoaded(String asked) {
		if (!this.firstNames.isDone()) {
			return null;
		}
		ServiceList list = this.directory.instances(this.names.find(asked));
		return list.loaded() ? routable(list) : null;
	}

	private List<ServiceInstance> routable(ServiceList list) {
		String service = list.name();
		if (list.instances().isEmpty()) {
			this.routable.remove(service);
			return List.of();
		}
		return RoutableList.update(this.routable, service, list.instances());
	}

	/**
	 * Finds the name of a service.
	 * @param asked the name that the caller uses; the service need not exist
	 * @return the name under which its instances register
	 */
	public String name(String asked) {
		return this.names.find(asked);
	}

	/**
	 * Finds the lanes of a service.
	 * @param asked the name that the caller uses; the service need not exist
	 * @return the names under which instances are registered in lanes
	 */
	public List<String> lanes(String asked) {
		return this.names.lanes(asked);
	}

	/**
	 * Returns all instances of a service, of any status.
	 * @param asked the name that the caller uses; the service need not exist
	 * @return the list, empty if the service does not exist
	 */
	public ServiceList all(String asked) {
		await(this.firstNames);
		ServiceList list = this.directory.instances(this.names.find(asked));
		if (list.loaded()) {
			return list;
		}
		await(firstRead(asked));
		return this.directory.instances(this.names.find(asked));
	}

	/**
	 * Follows a service.
	 * @param asked what a caller calls the service, known or not
	 * @param change runs at each change from now on; it must not block
	 */
	Subscription subscribe(String asked, Runnable change) {
		AtomicBoolean subscribed = new AtomicBoolean();
		Subscription subscription = this.directory.subscribe((event) -> {
			if (!event.service().equals(this.names.find(asked))) {
				return;
			}
			if (ServiceNames.isNameAlone(event)) {
				CompletableFuture<Void> unused = this.directory.read(event.service());
			}
			else if (subscribed.get()) {
				change.run();
			}
		});
		subscribed.set(true);
		return subscription;
	}

	/**
	 * Explains why a service has no instance that can get requests. Does not block.
	 * @param asked the name that the caller uses
	 * @return a sentence for the log
	 */
	public String explainMissing(String asked) {
		return this.names.explainMissing(asked);
	}

	/**
	 * Finds Roster's own object for an instance. Some clients, such as Spring Cloud
	 * Gateway, wrap instances, and the wrapper has no id.
	 * @param instance any instance
	 * @return the listed instance with the same service, host and port, or the given
	 * instance if there is none
	 */
	public ServiceInstance unwrap(ServiceInstance instance) {
		RoutableList known = (instance instanceof RosterServiceInstance) ? null
				: this.routable.get(instance.getServiceId());
		return (known != null) ? known.find(instance) : instance;
	}

	/**
	 * Returns the names of all services that have instances, of any status. Lanes are
	 * left out.
	 * @return the names
	 */
	public List<String> services() {
		await(this.firstNames);
		return this.directory.services()
			.services()
			.stream()
			.map(ServiceCatalog.Entry::name)
			.filter((name) -> Lanes.laneOf(name) == null)
			.toList();
	}

}
