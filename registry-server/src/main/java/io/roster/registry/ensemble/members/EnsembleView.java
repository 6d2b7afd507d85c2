package io.roster.registry.ensemble.members;

import java.util.List;

import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The API representation of the ensemble.
 *
 * @param quorum whether the ensemble has a quorum, or {@code null} if this is unknown
 * @param members the state of each member
 * @param findings the detected problems, most severe first
 */
@Schema(example = """
		{"quorum":true,"members":[{"id":1,"address":"127.0.0.1:2181","role":"leader","voter":true,"epoch":1,"zxid":"4294967311",
		"version":"3.9.5","connections":3,"latencyMs":0.2,"answers":true,"state":"serving"}],"findings":[]}""")
public record EnsembleView(@Schema(
		description = "Whether the ensemble has a quorum. Null if this server cannot find out") @Nullable Boolean quorum,
		List<MemberView> members,
		@Schema(description = "What is wrong, the worst first") List<EnsembleFinding> findings) {
}
