package io.roster.registry.ensemble.znode;

import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The request body for writing the data of a znode.
 */
@Schema(name = "Data", description = "The data to write.")
record DataBody(@Schema(description = "The data. None by default.", example = "hello") @Nullable String data,
		@Schema(description = "The encoding of the data.", allowableValues = {
				"utf-8", "base64" }, example = "utf-8") @Nullable String encoding,
		@Schema(description = "Why. The change log keeps it.", example = "new disk") @Nullable String reason){
}
