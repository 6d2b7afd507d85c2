package io.roster.registry.config;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Znodes;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * What is kept of a version, in a znode that is created by the transaction that writes
 * the value: so the znode's czxid is the value's mzxid, and its ctime the time. An
 * application that starts reads these records to find its last good values.
 *
 * @param by who wrote it, {@code null} for a value that was found, by another program
 * @param reason why, {@code null} if the caller gave no reason
 * @param value the value, {@code null} for a deletion
 * @param version of a value that was found: its mzxid, because the version of a znode
 * begins at 0 again after a delete and a create
 * @param at of a value that was found: its mtime, in milliseconds since 1970
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ConfigRecord(@Nullable String by, @Nullable String reason, @Nullable String value, @Nullable String version,
		@Nullable Long at) {

	/** The operation that creates this record as the latest one of a property. */
	Op creation(PropertyKey key, Znodes znodes) {
		return znodes.creation(ConfigTree.recordsOf(key) + "/v", JsonMapper.shared().writeValueAsBytes(this),
				ZnodeGrant.READABLE, CreateMode.PERSISTENT_SEQUENTIAL);
	}

}
