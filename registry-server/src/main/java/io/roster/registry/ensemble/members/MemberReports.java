package io.roster.registry.ensemble.members;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.roster.coordination.Mirror;
import io.roster.coordination.Node;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Znodes;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Shares the {@link MemberReport reports} of embedded members through one ephemeral znode
 * per member. A server connects only to its own member, so the znode also proves that the
 * member has been serving within the session timeout.
 */
@Slf4j
@RequiredArgsConstructor
final class MemberReports {

	private final Mirror mirror;

	private final JsonMapper json;

	/**
	 * Returns the report of the given member. The result is empty if there is no valid
	 * report or if this server's mirror is stale.
	 */
	Optional<MemberReport> read(int member) {
		if (this.mirror.stale()) {
			return Optional.empty();
		}
		return readLastKnown(member);
	}

	/**
	 * Returns what is still of use in the given member's last report while there is no
	 * quorum: whether it could reach this server's member. A member cannot test its own
	 * firewall, and gets no new reports during the outage that the firewall causes.
	 */
	Optional<MemberReport> readDuringOutage(int member, int ownMember) {
		return readLastKnown(member).flatMap((report) -> report.blockedPort(ownMember))
			.map((port) -> new MemberReport(null, null, null, Map.of(ownMember, port)));
	}

	private Optional<MemberReport> readLastKnown(int member) {
		try {
			return this.mirror.snapshot()
				.node(path(member))
				.map(Node::data)
				.map((data) -> this.json.readerFor(MemberReport.class)
					.without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
					.<MemberReport>readValue(data));
		}
		catch (JacksonException ex) {
			log.debug("{} does not contain a valid member report", path(member), ex);
			return Optional.empty();
		}
	}

	/**
	 * Stores the member's report in a new ephemeral znode, which replaces any existing
	 * one. Does nothing if this session has already stored the same report, or while the
	 * mirror is stale. Neither blocks nor retries.
	 */
	void write(int member, MemberReport report) {
		if (this.mirror.stale()) {
			return;
		}
		String path = path(member);
		byte[] data = this.json.writeValueAsBytes(report);
		Znodes znodes = Znodes.inStepWith(this.mirror);
		List<Op> changes = new ArrayList<>();
		Node node = this.mirror.snapshot().node(path).orElse(null);
		if (node != null) {
			Stat stat = node.stat();
			boolean isOwn = stat != null && stat.getEphemeralOwner() == znodes.session();
			if (isOwn && Arrays.equals(node.data(), data)) {
				return;
			}
			changes.add(Op.delete(path, Znodes.ANY_VERSION));
		}
		changes.add(znodes.createOp(path, data, ZnodeGrant.PRIVATE, CreateMode.EPHEMERAL));
		var _ = znodes.commit(changes, Map.of(this.mirror.root(), ZnodeGrant.PRIVATE)).thenAccept((reply) -> {
			if (!reply.isDone()) {
				log.debug("{} was not written", path, reply.failure());
			}
		});
	}

	private String path(int member) {
		return this.mirror.root() + "/member-" + member;
	}

}
