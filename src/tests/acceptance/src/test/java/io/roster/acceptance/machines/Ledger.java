package io.roster.acceptance.machines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import tools.jackson.databind.json.JsonMapper;

/**
 * What an installation has promised its users: the writes that it has acknowledged, and
 * the fencing tokens that it has granted for one lock. Thread-safe.
 */
public final class Ledger {

	private final AtomicInteger writes = new AtomicInteger();

	private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();

	private final AtomicLong highestToken = new AtomicLong();

	private final Set<Long> tokens = ConcurrentHashMap.newKeySet();

	private final Queue<String> wrongTokens = new ConcurrentLinkedQueue<>();

	/**
	 * Reads a ledger that {@link #save} has written.
	 * @param file the file
	 * @return the ledger, which can be continued
	 * @throws IOException if the file cannot be read
	 */
	public static Ledger load(Path file) throws IOException {
		Saved saved = JsonMapper.shared().readValue(Files.readString(file), Saved.class);
		Ledger ledger = new Ledger();
		ledger.writes.set(saved.writes());
		ledger.acknowledged.addAll(saved.acknowledged());
		ledger.highestToken.set(saved.highestToken());
		return ledger;
	}

	public void save(Path file) throws IOException {
		Saved saved = new Saved(writes(), acknowledged(), highestToken());
		Files.writeString(file, JsonMapper.shared().writeValueAsString(saved));
	}

	/** Returns the number for a new write. Writes are numbered from 0. */
	int nextWrite() {
		return this.writes.getAndIncrement();
	}

	/** Returns how many writes have begun. */
	int writes() {
		return this.writes.get();
	}

	void acknowledge(int write) {
		this.acknowledged.add(write);
	}

	SortedSet<Integer> acknowledged() {
		return new TreeSet<>(this.acknowledged);
	}

	long highestToken() {
		return this.highestToken.get();
	}

	/**
	 * Records a grant. Its token must be new, and above those of all grants that were
	 * answered before the request was sent.
	 */
	void grant(Machine machine, long token, long highestBeforeRequest) {
		boolean isNew = this.tokens.add(token);
		if (!isNew) {
			this.wrongTokens.add("%s granted the token %#x a second time".formatted(machine, token));
		}
		else if (token <= highestBeforeRequest) {
			this.wrongTokens.add("%s granted the token %#x after %#x".formatted(machine, token, highestBeforeRequest));
		}
		this.highestToken.accumulateAndGet(token, Math::max);
	}

	List<String> wrongTokens() {
		return List.copyOf(this.wrongTokens);
	}

	@Override
	public String toString() {
		return "%d of %d writes acknowledged, %d locks granted, highest token %#x".formatted(this.acknowledged.size(),
				writes(), this.tokens.size(), highestToken());
	}

	record Saved(int writes, SortedSet<Integer> acknowledged, long highestToken) {
	}

}
