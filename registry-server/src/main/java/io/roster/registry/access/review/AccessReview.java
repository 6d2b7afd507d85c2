package io.roster.registry.access.review;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.acl.AclKeeper;
import io.roster.http.access.AccessMode;
import io.roster.registry.access.acl.AclProperties;
import io.roster.registry.access.acl.NeighbourSearch;
import io.roster.registry.shared.Deadline;
import io.roster.registry.shared.ZnodeRoots;
import io.roster.registry.shared.findings.Level;
import lombok.extern.slf4j.Slf4j;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/**
 * Reviews the HTTP settings, the ZooKeeper settings and the ACLs of the root znodes for
 * security gaps. Each warning is logged once.
 */
@Slf4j
@Component
class AccessReview {

	private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

	private final HttpReview http;

	private final ZooKeeperReview zooKeeper;

	private final ZnodeReview znodes;

	private final Set<Finding> logged = ConcurrentHashMap.newKeySet();

	/**
	 * Creates the three reviews. If there is an {@link AclKeeper}, new warnings about the
	 * znodes are logged after each of its checks.
	 */
	AccessReview(AccessMode mode, ServerProperties server, Coordination coordination, AclProperties acl,
			ZnodeRoots roots, SslBundles bundles, Environment environment, ObjectProvider<AclKeeper> keeper,
			NeighbourSearch neighbours) {
		Binder settings = Binder.get(environment);
		this.http = new HttpReview(mode.isOpen(), server, settings);
		this.zooKeeper = new ZooKeeperReview(coordination, acl, bundles, settings);
		this.znodes = new ZnodeReview(coordination, neighbours,
				List.of(ZnodeRoots.ROSTER, roots.config(), roots.instances(), roots.services(), roots.locks()));
		// Review the znodes only after an ACL check, because the znodes of a new
		// installation are unprotected until the first check.
		keeper.ifAvailable((aclKeeper) -> aclKeeper.afterEachRound(this::logZnodeWarnings));
	}

	/**
	 * Returns all current findings, with the warnings first. Blocks for up to five
	 * seconds while the ACLs are read from ZooKeeper, and reports them as unknown if that
	 * time passes.
	 */
	List<Finding> findings() {
		List<Finding> znodeFindings = this.znodes.findings(Deadline.after(READ_TIMEOUT));
		return Stream.of(this.http.findings(), this.zooKeeper.findings(), znodeFindings)
			.flatMap(List::stream)
			.sorted(Comparator.comparing(Finding::level))
			.toList();
	}

	/**
	 * Logs the warnings about the HTTP and ZooKeeper settings.
	 */
	@EventListener(ApplicationReadyEvent.class)
	void logSettingsWarnings() {
		logOnce(this.http.findings());
		logOnce(this.zooKeeper.findings());
	}

	/** Called on ZooKeeper's event thread, which must not wait for the review. */
	private void logZnodeWarnings() {
		Deadline deadline = Deadline.after(NeighbourSearch.BACKGROUND_TIMEOUT);
		Thread.startVirtualThread(() -> logOnce(this.znodes.findings(deadline)));
	}

	private void logOnce(List<Finding> findings) {
		for (Finding finding : findings) {
			if (finding.level() == Level.WARNING && this.logged.add(finding)) {
				log.warn("Open access: {} {}", finding.detail(), finding.action());
			}
		}
	}

}
