package io.roster.acceptance.machines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The three machines of a fault run with their disks, and the data directories of other
 * installations that can end up on these disks.
 */
final class Site implements AutoCloseable {

	private final Path jar;

	private final Path folder;

	private final Machines machines;

	private final Disks disks = new Disks();

	/**
	 * Creates the machines, and starts none.
	 * @param jar the {@code roster.jar} that all machines run
	 * @param folder an empty folder for the disks, the logs and copies of data
	 */
	Site(Path jar, Path folder) {
		this.jar = jar;
		this.folder = folder;
		this.machines = new Machines(3, folder.resolve("disks"), folder);
	}

	Machines machines() {
		return this.machines;
	}

	Disks disks() {
		return this.disks;
	}

	void start(Machine machine) {
		this.machines.start(machine, this.jar);
	}

	void mountDisks() throws IOException {
		for (Machine machine : this.machines.all()) {
			this.disks.mount(machine);
		}
	}

	/** Installs and uses an ensemble, keeps its directories, and empties the disks. */
	void runOtherEnsemble() {
		this.machines.startAll(this.jar);
		use(this.machines.all(), new Ledger());
		this.machines.killAll();
		for (Machine machine : this.machines.all()) {
			this.disks.save(machine, otherEnsemble(machine));
			this.disks.erase(machine);
		}
	}

	/**
	 * Runs each machine alone, and leaves the disks as they are before an installation
	 * grows from one machine to three. The first machine has the users' data. The second
	 * one was rebooted once, and never used. The third one is empty.
	 */
	void runSingleMachines(Ledger ledger) {
		Machine old = this.machines.get(1);
		Machine unused = this.machines.get(2);
		Machine other = this.machines.get(3);
		this.machines.all().forEach((machine) -> machine.startAlone(this.jar));
		this.machines.awaitServing();
		unused.stop();
		unused.startAlone(this.jar);
		use(List.of(old), ledger);
		use(List.of(other), new Ledger());
		unused.awaitServing();
		this.machines.all().forEach(Machine::stop);
		this.disks.save(unused, unusedSingleMachine());
		this.disks.save(other, usedSingleMachine());
		this.disks.erase(other);
	}

	private static void use(List<Machine> installation, Ledger ledger) {
		try (Users users = new Users(installation, ledger)) {
			users.verify();
		}
	}

	/** Returns the directory of the same member in another ensemble. */
	Path otherEnsemble(Machine machine) {
		return this.folder.resolve("other-ensemble-" + machine.id());
	}

	Path usedSingleMachine() {
		return this.folder.resolve("used-single-machine");
	}

	Path unusedSingleMachine() {
		return this.folder.resolve("unused-single-machine");
	}

	/** Kills the processes, and keeps a copy of each data directory beside the logs. */
	@Override
	public void close() {
		try (this.disks) {
			this.machines.close();
			for (Machine machine : this.machines.all()) {
				if (Files.exists(machine.dataDir())) {
					this.disks.save(machine, this.folder.resolve("last-data-" + machine.id()));
				}
			}
		}
	}

}
