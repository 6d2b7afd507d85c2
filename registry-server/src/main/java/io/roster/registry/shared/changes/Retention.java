package io.roster.registry.shared.changes;

import java.util.function.LongPredicate;

/**
 * Selects recent entries of the change log, so that a transaction with hundreds of
 * entries does not displace the transactions before it. An instance is given the revision
 * of each entry once, newest first.
 */
public final class Retention implements LongPredicate {

	/** The number of entries that remain of an older transaction. */
	static final int ENTRIES_PER_TRANSACTION = 10;

	private final int size;

	private int entries;

	private int transactions;

	private int entriesOfTransaction;

	private long lastRevision;

	/**
	 * Creates a selection of the latest entries, and of a few entries of each of the
	 * latest transactions.
	 * @param size the number of these entries, and of these transactions
	 */
	public Retention(int size) {
		this.size = size;
	}

	@Override
	public boolean test(long revision) {
		if (this.entries == 0 || revision != this.lastRevision) {
			this.lastRevision = revision;
			this.transactions++;
			this.entriesOfTransaction = 0;
		}
		this.entries++;
		this.entriesOfTransaction++;
		return this.entries <= this.size
				|| (this.transactions <= this.size && this.entriesOfTransaction <= ENTRIES_PER_TRANSACTION);
	}

}
