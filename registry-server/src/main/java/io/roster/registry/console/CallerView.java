package io.roster.registry.console;

import java.util.List;

import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The identity and role of a caller.
 *
 * @param principal the name of the caller
 * @param role viewer, client or operator, or {@code null} for a token without a role
 * @param applications the applications that the caller may configure without being an
 * operator. A name may end with *
 * @param credentials whether this server requires credentials
 */
@Schema(example = """
		{"principal":"ann","role":"viewer","applications":["orders"],"credentials":true}""")
record CallerView(String principal, @Nullable String role, List<String> applications, boolean credentials) {

}
