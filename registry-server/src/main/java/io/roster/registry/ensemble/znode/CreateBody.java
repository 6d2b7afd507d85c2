package io.roster.registry.ensemble.znode;

import java.util.List;

import io.roster.http.problem.InvalidRequestException;
import io.swagger.v3.oas.annotations.media.Schema;
import org.apache.zookeeper.CreateMode;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ObjectUtils;

/**
 * The request body for creating a znode.
 */
@Schema(name = "Create", description = "The znode to create.")
record CreateBody(
		@Schema(description = "The path of the znode. Its parent must exist.",
				example = "/teams/billing") @Nullable String path,
		@Schema(description = "The data. None by default.", example = "hello") @Nullable String data,
		@Schema(description = "The encoding of the data.", allowableValues = {
				"utf-8", "base64" }, example = "utf-8") @Nullable String encoding,
		@Schema(description = "PERSISTENT (default). PERSISTENT_SEQUENTIAL: ZooKeeper appends a number of ten "
				+ "digits to the name. CONTAINER: ZooKeeper deletes the znode after its last child was "
				+ "deleted. Ephemeral znodes cannot be created over HTTP, because they need a ZooKeeper session.",
				allowableValues = { "PERSISTENT", "PERSISTENT_SEQUENTIAL", "CONTAINER" },
				example = "PERSISTENT") @Nullable String mode,
		@Schema(description = "Why. The change log keeps it.", example = "new disk") @Nullable String reason){

	/**
	 * Returns the requested mode, which is {@code PERSISTENT} by default.
	 * @throws InvalidRequestException if the mode is unknown or not supported over HTTP
	 */
	CreateMode createMode() {
		String name = (this.mode != null) ? this.mode : "PERSISTENT";
		if (List.of("PERSISTENT", "PERSISTENT_SEQUENTIAL", "CONTAINER").contains(name)) {
			return CreateMode.valueOf(name);
		}
		String expected = "mode is PERSISTENT, PERSISTENT_SEQUENTIAL or CONTAINER";
		if (ObjectUtils.containsConstant(CreateMode.values(), name, true)) {
			throw new InvalidRequestException("mode",
					name + " is not supported: HTTP offers neither TTL modes nor modes that need a session; " + expected
							+ ".");
		}
		throw new InvalidRequestException("mode", expected + ", and not '" + name + "'.");
	}

}
