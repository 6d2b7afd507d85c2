package io.roster.command.job;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Finds the processes of a job in {@code /proc}.
 * <p>
 * The job stays in the caller's session, because the terminal belongs to that session. So
 * the job has a mark instead: a random number as its limit of file locks. Linux does not
 * enforce this limit (see getrlimit(2)). Each process inherits the limit, also with a new
 * session, a new parent or an empty environment.
 * <p>
 * {@code su} and a nested {@code roster lock} can replace the limit. So the mark is also
 * in the environment, and the children of the job's processes belong to the job.
 */
final class JobProcesses {

	private static final String PRLIMIT = "/usr/bin/prlimit";

	private static final String VARIABLE = "ROSTER_JOB_";

	/** A limit may have only 32 bits. */
	private final int mark = ThreadLocalRandom.current().nextInt(1_000_000_000, Integer.MAX_VALUE);

	private final Pattern marked = Pattern.compile(markPattern());

	private final long begin = Stat.self().start();

	private List<Stat> known = List.of();

	/** Finds the mark in {@code limits} and {@code environ}, also for {@code grep -E}. */
	String markPattern() {
		return "Max file locks +" + this.mark + " |" + VARIABLE + this.mark + "=";
	}

	/**
	 * Starts the command with the mark. No shell is in between: a shell drops variables.
	 */
	Process start(ProcessBuilder builder) throws IOException {
		List<String> command = new ArrayList<>(List.of(PRLIMIT, "--locks=" + this.mark + ":", "--"));
		command.addAll(builder.command());
		builder.environment().put(VARIABLE + this.mark, "1");
		Process first = builder.command(command).start();
		Stat stat = Stat.of(Long.toString(first.pid()));
		this.known = (stat != null) ? List.of(stat) : List.of();
		return first;
	}

	/** The processes of the last search that still run. This is cheap. */
	List<Stat> known() {
		List<Stat> running = new ArrayList<>();
		for (Stat before : this.known) {
			Stat now = Stat.of(Long.toString(before.pid()));
			if (now != null && now.start() == before.start()) {
				running.add(now);
			}
		}
		this.known = running;
		return running;
	}

	/** Searches all processes of the machine. */
	List<Stat> search() {
		Map<Long, Stat> job = new HashMap<>();
		for (Stat stat : known()) {
			job.put(stat.pid(), stat);
		}
		List<Stat> all = new ArrayList<>();
		Set<String> seen = new HashSet<>();
		// A process can start a child and end between the listing and the reading.
		for (List<String> pids = unseen(seen); !pids.isEmpty(); pids = unseen(seen)) {
			for (String pid : pids) {
				Stat stat = Stat.of(pid);
				if (stat != null && stat.start() >= this.begin) {
					all.add(stat);
					if (hasMark(pid, "limits") || hasMark(pid, "environ")) {
						job.put(stat.pid(), stat);
					}
				}
			}
		}
		addDescendants(job, all);
		this.known = List.copyOf(job.values());
		return this.known;
	}

	private boolean hasMark(String pid, String file) {
		return this.marked.matcher(read(pid, file)).find();
	}

	private static void addDescendants(Map<Long, Stat> job, List<Stat> all) {
		int before = 0;
		while (job.size() > before) {
			before = job.size();
			for (Stat stat : all) {
				if (job.containsKey(stat.parent())) {
					job.put(stat.pid(), stat);
				}
			}
		}
	}

	private static List<String> unseen(Set<String> seen) {
		List<String> pids = new ArrayList<>();
		for (String name : Objects.requireNonNull(new File("/proc").list(), "/proc is missing")) {
			if (Character.isDigit(name.charAt(0)) && seen.add(name)) {
				pids.add(name);
			}
		}
		return pids;
	}

	/** Empty if the process has ended. */
	private static String read(String pid, String file) {
		try {
			return Files.readString(Path.of("/proc", pid, file), StandardCharsets.ISO_8859_1);
		}
		catch (IOException ex) {
			return "";
		}
	}

	/**
	 * A running process, as {@code /proc/PID/stat} describes it. See proc(5).
	 *
	 * @param pid the number of the process
	 * @param parent the number of its parent
	 * @param group its process group
	 * @param session its session
	 * @param foreground the process group that gets the Ctrl-C of its terminal, or -1
	 * @param start when it has started; a later process may get the same number
	 */
	record Stat(long pid, long parent, long group, long session, long foreground, long start) {

		static Stat self() {
			return Objects.requireNonNull(of("self"), "/proc is missing");
		}

		/** {@code null} if the process has ended. */
		static @Nullable Stat of(String pid) {
			String line = read(pid, "stat");
			if (line.isEmpty()) {
				return null;
			}
			String[] fields = line.substring(line.lastIndexOf(')') + 2).split(" ", -1);
			// A process whose first thread has ended is shown as a zombie, too.
			if (fields[0].equals("Z") && Long.parseLong(fields[17]) <= 1) {
				return null;
			}
			return new Stat(Long.parseLong(line.substring(0, line.indexOf(' '))), Long.parseLong(fields[1]),
					Long.parseLong(fields[2]), Long.parseLong(fields[3]), Long.parseLong(fields[5]),
					Long.parseLong(fields[19]));
		}

	}

}
