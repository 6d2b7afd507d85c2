package io.roster.registry.config;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Znodes;
import io.roster.registry.shared.changes.Reversal;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The history record of one version of a property. The transaction that writes the value
 * also creates the znode of this record, so the record's czxid equals the value's mzxid,
 * and its ctime is the time of the change. An application reads these records at startup
 * to find its last good values.
 * <p>
 * An external value, which a program other than Roster has written, is recorded later.
 * Its record therefore states the version and the time explicitly.
 *
 * @param by the author, or {@code null} for an external change
 * @param reason the reason for the change, or {@code null} if the caller gave none. It
 * also has the mark of a {@link Reversal}
 * @param value the value, or {@code null} for a deletion
 * @param version the mzxid of an external value. The znode's own version is unsuitable,
 * because it restarts at 0 when the znode is deleted and created again
 * @param at the mtime of an external value, in milliseconds since the epoch
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ConfigRecord(@Nullable String by, @Nullable String reason, @Nullable String value, @Nullable String version,
		@Nullable Long at) {

	/**
	 * Returns the ZooKeeper operation that appends this record to the history of the
	 * property.
	 */
	Op toCreateOperation(PropertyKey key, Znodes znodes) {
		return znodes.createOp(ConfigTree.historyPathOf(key) + "/v", JsonMapper.shared().writeValueAsBytes(this),
				ZnodeGrant.READABLE, CreateMode.PERSISTENT_SEQUENTIAL);
	}

}
