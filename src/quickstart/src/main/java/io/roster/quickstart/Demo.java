package io.roster.quickstart;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.roster.quickstart.Readiness.Check;

/**
 * The demo, which runs an ensemble and each {@link LaunchedApplication} on loopback, as
 * described in {@code src/docs/tutorials/first-steps.md}. The demo runs until its process
 * is terminated, so {@link #stop} should be called from a shutdown hook.
 */
final class Demo {

	private final DemoLock lock;

	private final DemoFolder folder;

	private final Installation installation;

	private final Ports ports;

	private final Members members;

	private final Console console;

	private final DemoProcesses demoProcesses;

	private final EnsembleWatch ensembleWatch;

	private final RosterWatch rosterWatch;

	private final ClassArchive classArchive;

	Demo(DemoLock lock, DemoFolder folder, Installation installation, Ports ports, Console console) {
		this.lock = lock;
		this.folder = folder;
		this.installation = installation;
		this.ports = ports;
		this.members = new Members(folder, ports);
		this.console = console;
		this.demoProcesses = new DemoProcesses(folder, console);
		this.ensembleWatch = new EnsembleWatch(Members.ids().mapToObj(this.members::clientAddress).toList(), console);
		this.rosterWatch = new RosterWatch(console);
		this.classArchive = new ClassArchive(folder);
	}

	/**
	 * Prepares the folder, unpacks the jars, starts all members and applications, waits
	 * until they are ready, and prints their addresses. While waiting, starts printing
	 * changes of the members' roles and of the registrations.
	 * @param archiveClasses whether to write a class archive in the background, which
	 * speeds up the next start
	 * @throws DemoException if a jar is missing, a port is in use, or a process does not
	 * become ready
	 */
	void start(boolean archiveClasses) throws IOException, InterruptedException {
		Readiness readiness = new Readiness(System::nanoTime, this.console);
		List<LaunchedApplication> applications = LaunchedApplication.all(this.ports);
		Map<String, Path> jars = new LinkedHashMap<>();
		for (LaunchedApplication application : applications) {
			jars.computeIfAbsent(application.module(), this.installation::findApplicationJar);
		}
		jars.put(Installation.QUICKSTART, this.installation.quickstartJar());
		Ports.requireFree(this.ports.all());
		prepareFolder();
		UnpackedJar.unpack(jars, this.folder);
		for (int id : Members.ids().toArray()) {
			this.members.writeConfiguration(id);
			List<String> command = JavaCommand.member(this.installation, id, this.folder, true);
			launch(ShutdownStage.ENSEMBLE, Members.name(id), command, this.members.clientAddress(id).toString());
		}
		for (LaunchedApplication application : applications) {
			List<String> command = JavaCommand.application(this.folder, application, this.ports.connectString());
			launch(application.shutdownStage(), application.name(), command, url(application.port()));
		}
		this.ensembleWatch.start();
		readiness.await(List.of(new Check("the members have a quorum", this.ensembleWatch::hasQuorum)),
				this.demoProcesses.all());
		this.rosterWatch.start(this.ports.connectString());
		readiness.await(createReadinessChecks(applications), this.demoProcesses.all());
		this.console.print(readyText(readiness.elapsed()));
		if (archiveClasses) {
			this.classArchive.write();
		}
	}

	/**
	 * Stops the watches and the writing of the class archive, stops all processes in
	 * order, waits for them to exit, and releases the demo's lock. Prints its progress
	 * only if a process had been started.
	 */
	void stop() throws IOException, InterruptedException {
		boolean started = !this.demoProcesses.all().isEmpty();
		if (started) {
			this.console.print("Stopping");
		}
		this.ensembleWatch.close();
		this.rosterWatch.close();
		this.classArchive.close();
		this.demoProcesses.stop();
		this.lock.close();
		if (started) {
			this.console.print("All stopped; the data stays in " + this.folder.root());
		}
	}

	private void prepareFolder() throws IOException {
		this.ports.write(this.folder.portsFile());
		this.folder.rotateLogs();
		this.folder.deleteBikeDatabase();
		this.console
			.print("Roster demo: data in " + this.folder.root() + ", a log of each process in " + this.folder.logs());
	}

	private void launch(ShutdownStage shutdownStage, String name, List<String> command, String address) {
		DemoProcess process = this.demoProcesses.start(shutdownStage, name, command);
		this.console.print(String.format(Locale.ROOT, "  %-18s pid %-8d %s", name, process.pid(), address));
	}

	private List<Check> createReadinessChecks(List<LaunchedApplication> applications) {
		HttpProbe probe = new HttpProbe();
		List<Check> checks = new ArrayList<>();
		for (LaunchedApplication application : applications) {
			checks.add(new Check(application.name() + " is up", () -> probe.isHealthy(application.port())));
		}
		int bikesvcs = this.ports.bikesvc().size();
		checks.add(new Check("demo-consumer sees " + bikesvcs + " instances of bikesvc",
				() -> probe.instancesSeenByConsumer(this.ports.consumer(), "bikesvc") >= bikesvcs));
		return checks;
	}

	private String readyText(Duration elapsed) {
		return String.format(Locale.ROOT, """

				Roster is ready (%.1f s)
				  the console                      %s/
				  the page that shows who serves   %s/
				  rides through the load balancer  %s/rides
				  services                         %s/api/v1/services
				  ensemble                         %s/api/v1/ensemble
				  locks                            %s/api/v1/locks
				  members                          %s
				Ctrl-C stops all of it
				""", elapsed.toMillis() / 1000.0, url(this.ports.registry()), url(this.ports.consumer()),
				url(this.ports.consumer()), url(this.ports.registry()), url(this.ports.registry()),
				url(this.ports.lock()), this.ports.connectString());
	}

	private static String url(int port) {
		return "http://127.0.0.1:" + port;
	}

}
