package io.roster.benchmark;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.roster.coordination.Coordination;
import io.roster.coordination.MirrorOptions;
import io.roster.discovery.InstanceData;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceEvent;
import io.roster.discovery.registration.Registrar;
import org.slf4j.LoggerFactory;

/**
 * Some applications of a fleet in one process. Each has its own connection, its own
 * directory and its own instance, and calls three services.
 */
final class FleetApplications {

	static final int SERVICES = 200;

	/**
	 * Said when all applications in this process had lost ZooKeeper, and all are up to
	 * date again.
	 */
	static final String BACK = "back";

	private static final int CALLED = 3;

	private static final int FIRST_PORT = 10_000;

	private final int count;

	private final Callers callers;

	private final Set<Integer> begun = new HashSet<>();

	private final Set<Integer> lost = new HashSet<>();

	private final Set<Integer> stale = new HashSet<>();

	private FleetApplications(int first, int end) {
		this.count = end - first;
		this.callers = new Callers(first, end, FleetApplications::called);
	}

	/**
	 * Starts the applications and waits for the end of its input.
	 * @param args the ensemble, the {@link FleetMode}, the number of the first
	 * application, and the number after the last one
	 */
	public static void main(String[] args) throws Exception {
		ChildProcess.endWithInput();
		// A thousand lines would say that the leader has stopped.
		((Logger) LoggerFactory.getLogger("io.roster")).setLevel(Level.ERROR);
		int first = Integer.parseInt(args[2]);
		int end = Integer.parseInt(args[3]);
		FleetApplications applications = new FleetApplications(first, end);
		for (int i = first; i < end; i++) {
			applications.start(i, Fixtures.connect(args[0]), FleetMode.valueOf(args[1]));
		}
		ChildProcess.say(ChildProcess.READY);
	}

	static String service(int number) {
		return "shop-" + number + "-api";
	}

	/** The services that an application calls. */
	static List<String> called(int application) {
		return IntStream.range(CALLED * application, CALLED * (application + 1))
			.mapToObj((number) -> service(number % SERVICES))
			.toList();
	}

	private void start(int application, Coordination connection, FleetMode mode) throws Exception {
		// Nobody follows this root: a start costs the other applications nothing.
		Registrar.over(connection.mirror("/applications", MirrorOptions.ownNodes()))
			.register("application", InstanceData.at("127.0.0.1", FIRST_PORT + application))
			.registered()
			.get(30, TimeUnit.SECONDS);
		Directory directory = mode.follow(connection);
		for (String service : called(application)) {
			directory.read(service).get(30, TimeUnit.SECONDS);
			directory.subscribe(service, this::onEvent);
		}
		directory.subscribeToStaleness((isStale) -> onStaleness(application, isStale));
	}

	private void onEvent(ServiceEvent event) {
		if (event instanceof ServiceEvent.Added || event instanceof ServiceEvent.Removed) {
			this.callers.informed(event.service());
		}
	}

	private synchronized void onStaleness(int application, boolean isStale) {
		if (!this.begun.contains(application)) {
			// Lists are stale until they are read for the first time. That is no loss.
			if (!isStale) {
				this.begun.add(application);
			}
		}
		else if (isStale) {
			this.lost.add(application);
			this.stale.add(application);
		}
		else if (this.stale.remove(application) && this.stale.isEmpty() && this.lost.size() == this.count) {
			this.lost.clear();
			ChildProcess.say(BACK);
		}
	}

}
