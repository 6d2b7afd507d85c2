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

/**
 * Mirrors the znodes in which instances publish their reports, and creates the parents of
 * these znodes.
 */
@Component
public class ReportNodes {

	/**
	 * The maximum size of a report, which is more than the starter ever writes. A larger
	 * report is treated as absent.
	 */
	private static final int MAX_REPORT_BYTES = 256 * 1024;

	private final Mirror buckets;

	/**
	 * Starts mirroring the reports. Missing parent znodes are created each time the
	 * mirror has been fully loaded.
	 */
	ReportNodes(Coordination coordination) {
		this.buckets = coordination.mirror(ReportNode.ROOT, MirrorOptions.withDataUpTo(MAX_REPORT_BYTES));
		this.buckets.subscribe((event) -> {
			if (event instanceof MirrorEvent.Synced) {
				createParents();
			}
		});
	}

	/**
	 * Returns a new buffer that collects the changes of reports for one consumer,
	 * starting with all existing reports.
	 */
	public ReportChanges subscribe() {
		ReportChanges changes = new ReportChanges();
		this.buckets.subscribe((event) -> event.changes().forEach(changes::add));
		return changes;
	}

	/**
	 * Returns the mirror of the report buckets, which also indicates whether the reports
	 * are loaded and up to date.
	 */
	public Mirror mirror() {
		return this.buckets;
	}

	/**
	 * Creates any missing parent znodes of the reports. Applications do not create them,
	 * because their ACL must admit all applications. Runs periodically, because the
	 * creation may fail while a quota is full.
	 */
	@Scheduled(fixedDelayString = "10s", initialDelayString = "10s")
	final void createParents() {
		Znodes znodes = Znodes.inStepWith(this.buckets);
		List<String> missing = ReportNode.BUCKETS.stream()
			.filter((path) -> this.buckets.snapshot().node(path).isEmpty())
			.toList();
		if (!missing.isEmpty()) {
			create(znodes, ZnodeRoots.ROSTER, ZnodeGrant.PRIVATE);
			create(znodes, ReportNode.ROOT, ZnodeGrant.READABLE);
			missing.forEach((path) -> create(znodes, path, ZnodeGrant.SHARED));
		}
	}

	/**
	 * The parents are not created in one transaction, because another replica may already
	 * have created some of them.
	 */
	private static void create(Znodes znodes, String path, ZnodeGrant grant) {
		var _ = znodes.create(path, new byte[0], grant, CreateMode.PERSISTENT);
	}

	@PreDestroy
	void close() {
		this.buckets.close();
	}

}
