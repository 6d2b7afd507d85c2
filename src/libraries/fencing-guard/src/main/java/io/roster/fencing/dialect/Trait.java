package io.roster.fencing.dialect;

/** A deviation from the standard that several databases share. */
public enum Trait {

	/** A statement fails in JDBC if it ends with a semicolon. */
	NO_FINAL_SEMICOLON,

	/** The driver does not implement {@link java.sql.Connection#releaseSavepoint}. */
	NO_SAVEPOINT_RELEASE,

	/** A query must name a table. */
	NO_QUERY_WITHOUT_TABLE,

	/** JDBC's query timeout does not end the wait for a lock. */
	NO_QUERY_TIMEOUT,

	/** Two strings are equal if they differ only in trailing spaces. */
	IGNORES_TRAILING_SPACES,

	/** After its first read, a transaction can fail instead of waiting for a writer. */
	WAITS_ONLY_BEFORE_READING

}
