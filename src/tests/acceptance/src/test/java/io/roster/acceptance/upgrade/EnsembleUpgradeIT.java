package io.roster.acceptance.upgrade;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.roster.acceptance.machines.Ledger;
import io.roster.acceptance.machines.Machine;
import io.roster.acceptance.machines.Machines;
import io.roster.acceptance.machines.Users;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Upgrades three machines with {@code roster.jar} from the last release to this build,
 * and rolls them back, one at a time and under load. Unlike in {@link UpgradeIT}, the
 * ZooKeeper members run inside the servers.
 */
@Tag("upgrade")
class EnsembleUpgradeIT {

	private static final Logger log = LoggerFactory.getLogger(EnsembleUpgradeIT.class);

	@TempDir(cleanup = CleanupMode.ON_SUCCESS)
	private Path folder;

	@Test
	void noAcknowledgedWriteIsLostAndTokensRise() throws Exception {
		Build released = Build.of(Release.last());
		Ledger ledger = new Ledger();
		try (Machines machines = new Machines(3, this.folder, this.folder)) {
			machines.startAll(released.jar("src/server"));
			try (Users users = new Users(machines.all(), ledger)) {
				users.verify();
				// New members follow an old leader.
				for (Machine machine : withLeaderAt(2, machines)) {
					replace(machines, machine, Build.present(), users);
				}
				// An old member follows a new leader, and then elects with a new member.
				for (Machine machine : withLeaderAt(1, machines)) {
					replace(machines, machine, released, users);
				}
			}
		}
		log.info("Upgraded and rolled back: {}", ledger);
	}

	private static List<Machine> withLeaderAt(int index, Machines machines) {
		Machine leader = machines.leader();
		List<Machine> order = new ArrayList<>(machines.without(leader));
		order.add(index, leader);
		return order;
	}

	private static void replace(Machines machines, Machine machine, Build build, Users users) {
		log.info("Replacing {} with {}", machine, build.name());
		machine.stop();
		users.awaitProgress(machines.without(machine));
		machines.start(machine, build.jar("src/server"));
		machine.awaitServing();
		users.verify();
	}

}
