package io.roster.acceptance.machines;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** What goes wrong in a {@link Round}. At most one machine loses its data in a round. */
enum Fault {

	/** The process of one machine is killed, and starts again. */
	KILL,

	/** One machine is off for a while. Then the power fails, and all machines boot. */
	POWER_CUT,

	/** Two disks fill up in turn, and are freed. Later the power fails. */
	FULL_DISKS,

	/** A machine boots without its data directory, or without its {@code version-2}. */
	EMPTIED_DIRECTORY,

	/** A machine boots with the data of another ensemble with the same members. */
	OTHER_ENSEMBLE,

	/** A machine boots with the data of a single machine on which values were written. */
	USED_SINGLE_MACHINE,

	/** A machine boots with the data of a single machine that nobody has used. */
	UNUSED_SINGLE_MACHINE,

	/** A machine boots with a wrong date, and keeps it until its next start. */
	WRONG_CLOCK;

	/** Draws faults. No kind comes again before all other kinds have come. */
	static List<Fault> draw(List<Fault> kinds, int count, Random random) {
		List<Fault> faults = new ArrayList<>();
		while (faults.size() < count) {
			List<Fault> shuffled = new ArrayList<>(kinds);
			Collections.shuffle(shuffled, random);
			faults.addAll(shuffled);
		}
		return faults.subList(0, count);
	}

}
