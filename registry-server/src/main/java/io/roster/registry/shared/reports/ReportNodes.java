package io.roster.registry.shared.reports;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorEvent;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.ReportNode;
import io.roster.registry.shared.ZnodeRoots;
import jakarta.annotation.PreDestroy;
import org.apache.zookeeper.CreateMode;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Mirrors the reports, and creates their parents. */
@Component
public class ReportNodes {

	/** More than the starter writes. A larger report counts as absent. */
	private static final int MAX_REPORT_BYTES = 256 * 1024;

	private final Mirror buckets;

	private final Mirror refusals;

	ReportNodes(Coordination coordination) {
		this.buckets = coordination.mirror(ReportNode.ROOT, MirrorOptions.withDataUpTo(MAX_REPORT_BYTES));
		this.refusals = coordination.mirror(ZnodeRoots.REFUSALS, MirrorOptions.withDataUpTo(MAX_REPORT_BYTES));
		List.of(this.buckets, this.refusals).forEach((mirror) -> mirror.subscribe((event) -> {
			if (event instanceof MirrorEvent.Synced) {
				createParents();
			}
		}));
	}

	/** Collects the changes for one reader, beginning with all present reports. */
	public ReportChanges follow() {
		ReportChanges changes = new ReportChanges();
		List.of(this.buckets, this.refusals)
			.forEach((mirror) -> mirror.subscribe((event) -> event.changes().forEach(changes::add)));
		return changes;
	}

	/** The mirror of the buckets, which knows whether it is loaded and current. */
	public Mirror mirror() {
		return this.buckets;
	}

	/** The mirror of the reports of earlier starters. */
	public Mirror refusals() {
		return this.refusals;
	}

	/**
	 * Applications do not create the parents, whose ACL must let all of them in. A full
	 * quota may refuse the creation, so it is repeated.
	 */
	@Scheduled(fixedDelayString = "10s", initialDelayString = "10s")
	final void createParents() {
		Znodes znodes = Znodes.inStepWith(this.buckets, this.refusals);
		List<String> missing = ReportChanges.PARENTS.stream()
			.filter((path) -> this.buckets.snapshot().node(path).isEmpty())
			.filter((path) -> this.refusals.snapshot().node(path).isEmpty())
			.toList();
		if (!missing.isEmpty()) {
			create(znodes, ZnodeRoots.ROSTER, ZnodeGrant.PRIVATE);
			create(znodes, ReportNode.ROOT, ZnodeGrant.READABLE);
			missing.forEach((path) -> create(znodes, path, ZnodeGrant.SHARED));
		}
	}

	/** Not in one transaction: another replica may create some of them. */
	private static void create(Znodes znodes, String path, ZnodeGrant grant) {
		CompletableFuture<Reply> unused = znodes.create(path, new byte[0], grant, CreateMode.PERSISTENT);
	}

	@PreDestroy
	void close() {
		this.buckets.close();
		this.refusals.close();
	}

}
