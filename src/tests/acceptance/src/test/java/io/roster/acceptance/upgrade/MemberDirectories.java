package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.roster.acceptance.machines.Ledger;
import io.roster.acceptance.machines.Machine;
import io.roster.acceptance.machines.Machines;
import io.roster.acceptance.machines.Users;

/**
 * The data directories of one kind of installation of {@code roster.jar}, with the writes
 * and tokens that the installation has acknowledged.
 * <p>
 * The recording lets days pass between the starts. Then 0.1.0-preview.2 to
 * 0.1.0-preview.4 skip epochs, and write files with names such as {@code epoch-32}.
 */
enum MemberDirectories {

	/** One machine without a list of members. */
	ALONE("alone", 1),

	/** One machine that is open to the network, with its own name as the list. */
	ONE_MEMBER("one-member", 1),

	/** An ensemble whose third member was absent for longer than the others. */
	THREE_MEMBERS("three-members", 3);

	static final String ARCHIVE = "members.zip";

	private static final String LEDGER = "acknowledged.json";

	private final String folder;

	private final int count;

	MemberDirectories(String folder, int count) {
		this.folder = folder;
		this.count = count;
	}

	/** Runs an installation of a release in a folder, and ends it with a power cut. */
	void record(Path jar, Path root, Path logs) throws IOException {
		Ledger ledger = new Ledger();
		try (Machines machines = machines(root, logs)) {
			use(machines, machines.all(), jar, Duration.ofHours(60), ledger);
			machines.all().forEach(Machine::stop);
			use(machines, majority(machines), jar, Duration.ofHours(30), ledger);
			// In 0.1.0-preview.2 and 0.1.0-preview.3, the late member cannot join: it
			// adds
			// all 60 hours to its acceptedEpoch, which is then above the leader's epoch.
			for (Machine machine : late(machines)) {
				machine.setClock(Duration.ZERO);
				start(machines, machine, jar);
				machine.awaitStarted();
			}
		}
		ledger.save(root.resolve(this.folder).resolve(LEDGER));
	}

	private void use(Machines machines, List<Machine> running, Path jar, Duration ago, Ledger ledger) {
		running.forEach((machine) -> machine.setClock(ago.negated()));
		serve(machines, running, jar);
		try (Users users = new Users(running, ledger)) {
			users.verify();
		}
	}

	/**
	 * Starts a build on the recorded directories, and checks the writes and the tokens.
	 * The late member must join a leader that was elected without it.
	 */
	void open(Path jar, Path root, Path logs) throws IOException {
		Ledger ledger = Ledger.load(root.resolve(this.folder).resolve(LEDGER));
		try (Machines machines = machines(root, logs)) {
			serve(machines, majority(machines), jar);
			serve(machines, late(machines), jar);
			try (Users users = new Users(machines.all(), ledger)) {
				users.verify();
			}
		}
	}

	private Machines machines(Path root, Path logs) throws IOException {
		return new Machines(this.count, Files.createDirectories(root.resolve(this.folder)), logs);
	}

	private List<Machine> majority(Machines machines) {
		return machines.all().subList(0, this.count / 2 + 1);
	}

	private List<Machine> late(Machines machines) {
		return machines.all().subList(this.count / 2 + 1, this.count);
	}

	private void serve(Machines machines, List<Machine> some, Path jar) {
		some.forEach((machine) -> start(machines, machine, jar));
		some.forEach(Machine::awaitServing);
	}

	private void start(Machines machines, Machine machine, Path jar) {
		if (this == ALONE) {
			machine.startAlone(jar);
		}
		else {
			machines.start(machine, jar);
		}
	}

}
