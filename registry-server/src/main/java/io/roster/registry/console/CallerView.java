package io.roster.registry.console;

import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The identity and role of a caller.
 *
 * @param principal the name of the caller
 * @param role viewer, client or operator, or {@code null} for a token without a role
 * @param credentials whether this server requires credentials
 */
@Schema(example = """
		{"principal":"ann","role":"operator","credentials":true}""")
record CallerView(String principal, @Nullable String role, boolean credentials) {

}
