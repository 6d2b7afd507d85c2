package io.roster.discovery.directory;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorEvent;
import io.roster.coordination.Subscription;
import io.roster.coordination.thread.TaskThread;
import io.roster.discovery.DeregistrationMarker;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceParser;
import io.roster.discovery.Layout;
import org.jspecify.annotations.Nullable;

/**
 * The instances of all services, in memory. An application with Roster's starter has one
 * directory, as a bean.
 * <p>
 * Reading never blocks. While ZooKeeper is unreachable, the last lists stay, and are
 * marked as stale.
 * <p>
 * The directory of an application reads the instances of a service when somebody first
 * asks for them. Of all other services, it knows only the names. This depends on the
 * mirrors, see {@link Layout#onDemand()}.
 * <p>
 * The lists contain the instances of both layouts: {@code /servers/<service><sequence>},
 * and Curator's {@code /services/<service>/<id>} if the {@link DirectoryOptions} name its
 * mirror. An instance that is registered in both layouts is listed once, by its
 * sequential znode. So is an instance whose old znode still exists after a lost session.
 * <p>
 * <b>Suspects.</b> If more than half of the instances of a service disappear within five
 * seconds, the cause is often ZooKeeper or the network. The same is true if they
 * disappear within the minute after ZooKeeper came back. So these instances stay in the
 * list for a grace period, as {@linkplain Instance#suspect() suspects}. They can still
 * get requests. Skip a suspect after the first refused connection. A suspect leaves the
 * list at once when it registers again. An instance that stops in the normal way is never
 * a suspect, see {@link DeregistrationMarker}.
 * <p>
 * With a snapshot file, the directory starts with the lists that it had before. They are
 * loaded, and stale until ZooKeeper has been read.
 * <p>
 * For each event of a mirror, the {@code IndexBuilder} makes a new {@code ServiceIndex}.
 * {@link #instances} reads the list of a service from there. The load balancer asks for
 * the list at each request, through {@code ServiceLookup}. A change costs the same with
 * ten instances and with ten thousand.
 * <p>
 * All methods may be called by several threads at the same time. The directory has one
 * daemon thread, which removes suspects and notices that ZooKeeper is silent.
 */
public final class Directory implements AutoCloseable {

	private static final Duration TICK = Duration.ofMillis(250);

	private final Object lock = new Object();

	private final List<MirroredRoot> roots;

	private final IndexBuilder indexBuilder;

	private final Staleness staleness;

	private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();

	private final CompletableFuture<Void> readFromEnsemble = new CompletableFuture<>();

	/** The services that are being read. */
	private final Map<String, CompletableFuture<Void>> reads = new ConcurrentHashMap<>();

	private final List<Subscription> subscriptions = new ArrayList<>();

	private final @Nullable SnapshotKeeper keeper;

	private final TaskThread thread = new TaskThread("roster-directory");

	/** What readers see. Written under the lock. */
	private volatile ServiceIndex index = ServiceIndex.notLoaded();

	/** Whether the lists come from the ensemble, and not from the snapshot file. */
	private volatile boolean fromEnsemble;

	private Directory(List<MirroredRoot> roots, InstanceParser instanceParser, DirectoryOptions options) {
		this.roots = roots;
		this.indexBuilder = new IndexBuilder(instanceParser, roots, options, this.reads::containsKey);
		this.keeper = (options.snapshotFile() != null) ? new SnapshotKeeper(
				new SnapshotFile(options.snapshotFile(), instanceParser), options.ticker(), Clock.systemUTC()) : null;
		SnapshotFile.Content stored = (this.keeper != null) ? this.keeper.read() : null;
		Duration age = (stored != null) ? stored.age(Clock.systemUTC().instant()) : Duration.ofNanos(-1);
		this.staleness = new Staleness(roots, () -> this.fromEnsemble, options.ticker(), age);
		if (stored != null) {
			publish(() -> this.indexBuilder.restore(stored.instances()));
			stored.instances().forEach((each) -> follow(each.service()));
		}
	}

	/**
	 * Creates a directory of the instances directly below the root of a mirror.
	 * @param mirror a mirror with data. Closing the directory does not close the mirror
	 * @return the directory. It is empty until the mirror has been read
	 */
	public static Directory over(Mirror mirror) {
		return over(mirror, DirectoryOptions.defaults());
	}

	/**
	 * Creates a directory with options. If there is a snapshot file, this method reads
	 * the file before it returns.
	 * @param mirror a mirror with data. Closing the directory does not close the mirror
	 * @param options the second layout, the grace period of suspects, and the snapshot
	 * file
	 * @return the directory. Until the mirrors have been read, it is empty, or has the
	 * lists of the snapshot file
	 */
	public static Directory over(Mirror mirror, DirectoryOptions options) {
		Mirror curator = options.curator();
		boolean both = curator != null && curator.root().equals(mirror.root());
		List<MirroredRoot> roots = new ArrayList<>();
		roots.add(new MirroredRoot(mirror, both ? EnumSet.allOf(Layout.class) : EnumSet.of(Layout.SEQUENTIAL)));
		if (curator != null && !both) {
			roots.add(new MirroredRoot(curator, EnumSet.of(Layout.CURATOR)));
		}
		InstanceParser instanceParser = new InstanceParser(mirror.root(), (curator != null) ? curator.root() : null);
		Directory directory = new Directory(List.copyOf(roots), instanceParser, options);
		directory.start(roots);
		return directory;
	}

	private void start(List<MirroredRoot> roots) {
		roots.forEach((root) -> this.subscriptions.add(root.mirror().subscribe((event) -> onEvent(root, event))));
		this.thread.repeat(this::tick, TICK);
	}

	/**
	 * Returns a future that completes when the directory has read its lists from
	 * ZooKeeper for the first time. The lists of the snapshot file do not complete it.
	 * @return the future. It completes on ZooKeeper's event thread or on the thread of
	 * the directory, and never while ZooKeeper is unreachable
	 */
	public CompletableFuture<Void> readFromEnsemble() {
		return this.readFromEnsemble.copy();
	}

	/**
	 * Reads the instances of a service, and follows the service from now on, even if the
	 * service has no instances yet.
	 * @param service the name of the service. The service need not exist
	 * @return a future that completes when the directory has the list. It completes on
	 * ZooKeeper's event thread or on the thread of the directory, and never while
	 * ZooKeeper is unreachable
	 */
	public CompletableFuture<Void> read(String service) {
		CompletableFuture<Void> read = reading(service);
		follow(service);
		completeReads();
		return read.copy();
	}

	/**
	 * Whether the directory has the instances of a service, or knows that there are none.
	 * @param service the name of the service. The service need not exist
	 * @return {@code false} before ZooKeeper has been read, and if nobody has asked for
	 * the instances yet
	 */
	public boolean isLoaded(String service) {
		ServiceIndex now = this.index;
		return now.namesLoaded() && now.isLoaded(service);
	}

	private void completeReads() {
		this.reads.forEach((service, read) -> {
			if (isLoaded(service) && this.reads.remove(service, read)) {
				read.complete(null);
			}
		});
	}

	private void follow(String service) {
		CompletableFuture<Void> unused = reading(service);
		this.roots.forEach((root) -> root.mirror().read(service));
	}

	private CompletableFuture<Void> reading(String service) {
		return this.reads.computeIfAbsent(service, (each) -> new CompletableFuture<>());
	}

	/**
	 * Returns the instances of a service. Returns the same object until the list changes.
	 * <p>
	 * If the service has not been read yet, the list is empty and not
	 * {@linkplain ServiceList#loaded() loaded}, and the directory starts to
	 * {@linkplain #read read} the service. Before the directory knows the names of the
	 * services, it does not start to read: ask again.
	 * @param service the name of the service. The service need not exist
	 * @return the last known list
	 */
	public ServiceList instances(String service) {
		ServiceIndex now = this.index;
		if (now.namesLoaded() && !now.isLoaded(service)) {
			follow(service);
		}
		return list(now, service);
	}

	private ServiceList list(ServiceIndex now, String service) {
		return new ServiceList(service, now.revisionText(service), now.isLoaded(service), this.staleness.stale(),
				this.staleness.age(), now.service(service).instances());
	}

	/**
	 * Returns all services that have instances. A service of Curator's layout that has
	 * not been read can stay for some minutes after its last instance has left.
	 * @return the names of the services, with the number of their instances
	 */
	public ServiceCatalog services() {
		ServiceIndex now = this.index;
		List<ServiceCatalog.Entry> entries = now.services()
			.entrySet()
			.stream()
			.map((entry) -> new ServiceCatalog.Entry(entry.getKey(),
					entry.getValue().loaded() ? entry.getValue().size() : ServiceCatalog.NOT_LOADED))
			.toList();
		return new ServiceCatalog(now.revisionText(), now.loaded(), this.staleness.stale(), this.staleness.age(),
				entries);
	}

	/**
	 * Names the content of all lists, as {@link #services()} does, without making a list.
	 * @return the revision
	 */
	public String revision() {
		return this.index.revisionText();
	}

	/**
	 * Whether there are lists at all, from ZooKeeper or from the snapshot file.
	 * @return the same as {@link ServiceCatalog#loaded()}
	 */
	public boolean loaded() {
		return this.index.loaded();
	}

	/**
	 * Returns how long ago ZooKeeper was last heard of.
	 * @return the same as {@link ServiceCatalog#age()}
	 */
	public Duration age() {
		return this.staleness.age();
	}

	/**
	 * Waits until the lists contain all changes that ZooKeeper has sent to this process
	 * before this call. So after the answer to a write, the lists contain this write.
	 * @return a future as for {@link Mirror#caughtUp()}
	 */
	public CompletableFuture<Void> caughtUp() {
		return CompletableFuture
			.allOf(this.roots.stream().map((root) -> root.mirror().caughtUp()).toArray(CompletableFuture<?>[]::new));
	}

	/**
	 * Whether the lists may be outdated, because ZooKeeper is unreachable.
	 * @return the same as {@link ServiceList#stale()} of any service
	 */
	public boolean stale() {
		return this.staleness.stale();
	}

	/**
	 * Adds a listener for one service. If the service has not been read yet, the
	 * directory reads it. The first event is a {@link ServiceEvent.Snapshot}. It comes
	 * before this method returns, or when the service has been read.
	 * @param service the name of the service. The service need not exist
	 * @param listener gets the events
	 * @return the subscription; closing it removes the listener
	 */
	public Subscription subscribe(String service, ServiceListener listener) {
		follow(service);
		return add(new Subscriber(service, listener));
	}

	/**
	 * Adds a listener for all services. The first events are a
	 * {@link ServiceEvent.Snapshot} of each service that has instances. A service that
	 * appears later begins with {@link ServiceEvent.Added}.
	 * <p>
	 * This method reads no service. For a service that has not been read, the listener
	 * gets a {@link ServiceEvent.Snapshot} with a list that is not
	 * {@linkplain ServiceList#loaded() loaded}. It gets another one when the service has
	 * been read or has disappeared.
	 * @param listener gets the events
	 * @return the subscription; closing it removes the listener
	 */
	public Subscription subscribe(ServiceListener listener) {
		return add(new Subscriber(null, listener));
	}

	private Subscription add(Subscriber subscriber) {
		synchronized (this.lock) {
			subscriber.begin(this.index, (service) -> snapshot(this.index, service));
			this.subscribers.add(subscriber);
		}
		subscriber.deliver();
		return () -> {
			subscriber.close();
			this.subscribers.remove(subscriber);
		};
	}

	private ServiceEvent snapshot(ServiceIndex now, String service) {
		return new ServiceEvent.Snapshot(list(now, service));
	}

	/**
	 * Adds a listener that learns when the lists become stale, and when they are current
	 * again. The listener first gets the present state.
	 * @param listener gets the state
	 * @return the subscription; closing it removes the listener
	 */
	public Subscription subscribeToStaleness(StalenessListener listener) {
		return this.staleness.add(listener);
	}

	/**
	 * Returns why ZooKeeper does not let this process read the instances. Meanwhile, the
	 * last lists stay, and are stale.
	 * @return an explanation for people, without a password; {@code null} if ZooKeeper
	 * refuses nothing
	 */
	public @Nullable String refusal() {
		return this.roots.stream()
			.map((root) -> root.mirror().refusal())
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
	}

	private void onEvent(MirroredRoot root, MirrorEvent event) {
		publish(() -> this.indexBuilder.take(root, event));
		this.staleness.look();
	}

	private void tick() {
		publish(this.indexBuilder::tick);
		this.staleness.look();
		keep();
	}

	private void keep() {
		if (this.keeper != null && this.fromEnsemble) {
			this.keeper.keep(this.index, this.staleness.age());
		}
	}

	/** Publishes the lists as soon as there are some, and tells the subscribers. */
	private void publish(Supplier<IndexBuilder.Update> change) {
		synchronized (this.lock) {
			IndexBuilder.Update update = change.get();
			this.fromEnsemble = this.indexBuilder.isFromEnsemble();
			ServiceIndex before = this.index;
			ServiceIndex now = update.index();
			if (now.loaded() && now.differsFrom(before)) {
				this.index = now;
				this.subscribers
					.forEach((each) -> each.putChanges(before, update, (service) -> snapshot(now, service)));
			}
		}
		this.subscribers.forEach(Subscriber::deliver);
		if (this.fromEnsemble) {
			this.readFromEnsemble.complete(null);
			completeReads();
		}
	}

	/**
	 * Stops following ZooKeeper. The last lists can still be read. If there is a snapshot
	 * file, this method blocks until the last lists are written, for two seconds at most.
	 * Closing twice does nothing.
	 */
	@Override
	public void close() {
		this.thread.close();
		this.subscriptions.forEach(Subscription::close);
		this.subscribers.forEach(Subscriber::close);
		this.subscribers.clear();
		keep();
		this.staleness.close();
		if (this.keeper != null) {
			this.keeper.close();
		}
	}

}
