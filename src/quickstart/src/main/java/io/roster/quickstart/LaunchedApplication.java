package io.roster.quickstart;

import java.util.ArrayList;
import java.util.List;

/**
 * An application that the demo starts.
 *
 * @param shutdownStage the shutdown stage in which the application is stopped
 * @param name the name of the process
 * @param module the Maven module that builds the application
 * @param port the HTTP port
 * @param properties additional command line properties
 */
record LaunchedApplication(ShutdownStage shutdownStage, String name, String module, int port, List<String> properties) {

	/**
	 * The URL of the database that all bikesvc instances share, so that only a bike's
	 * lock prevents conflicting updates. The first instance opens the file and serves the
	 * others over loopback; if it is killed, another instance takes over. Commits are
	 * written to disk before they are acknowledged, so that killing a process cannot lose
	 * a fencing token.
	 */
	private static final String BIKE_DATABASE_URL = "jdbc:h2:file:./" + DemoFolder.BIKES
			+ ";AUTO_SERVER=TRUE;WRITE_DELAY=0";

	/**
	 * Returns all applications of the demo, in start order: the registry server, the lock
	 * service, one bikesvc instance for each of its ports, and the consumer. Only the
	 * first bikesvc instance creates the database tables.
	 */
	static List<LaunchedApplication> all(Ports ports) {
		List<LaunchedApplication> all = new ArrayList<>();
		all.add(new LaunchedApplication(ShutdownStage.SERVICES, "registry-server", "registry-server", ports.registry(),
				List.of("--roster.console.lock-service=http://127.0.0.1:" + ports.lock())));
		all.add(new LaunchedApplication(ShutdownStage.SERVICES, "lock-service", "lock-service", ports.lock(),
				List.of()));
		// Only the first instance opens the database at its start, to create the tables.
		// If two instances open the database at once, one of them waits for four seconds.
		String createTables = "always";
		for (int port : ports.bikesvc()) {
			all.add(new LaunchedApplication(ShutdownStage.CALLERS, "demo-bikesvc-" + port, "demo-bikesvc", port,
					List.of("--roster.locks.client.urls=http://127.0.0.1:" + ports.lock(),
							"--spring.datasource.url=" + BIKE_DATABASE_URL, "--spring.sql.init.mode=" + createTables)));
			createTables = "never";
		}
		all.add(new LaunchedApplication(ShutdownStage.CALLERS, "demo-consumer", "demo-consumer", ports.consumer(),
				List.of()));
		return List.copyOf(all);
	}

}
