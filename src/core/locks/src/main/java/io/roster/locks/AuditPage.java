package io.roster.locks;

import java.util.List;

/**
 * A page of the audit trail, as returned by {@code GET /audit}.
 * <p>
 * The trail has two sources. The actions of operators at any replica are stored in
 * ZooKeeper and survive restarts. The most recent grants and expirations of the
 * responding replica come from its memory; its log contains all of them.
 *
 * @param records the records, oldest first
 * @param more whether further records exist after the revision of the last record
 */
public record AuditPage(List<AuditRecord> records, boolean more) {

	public AuditPage {
		records = List.copyOf(records);
	}

}
