package io.roster.fencing.dialect;

/**
 * The SQL with which a query locks the row that it reads.
 *
 * @param prefix the text before the query
 * @param tableHint the text after the name of the table
 * @param clause the text after the query
 */
public record ReadLock(String prefix, String tableHint, String clause) {

	/** A plain query. */
	public static final ReadLock NONE = new ReadLock("", "", "");

	static final ReadLock FOR_UPDATE = new ReadLock("", "", " for update");

}
