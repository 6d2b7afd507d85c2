package io.roster.registry.access.review;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.acl.AclKeeper;
import io.roster.http.access.AccessMode;
import io.roster.registry.access.acl.AclProperties;
import io.roster.registry.shared.ZnodeRoots;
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
 * Collects all findings, and logs each warning once.
 */
@Slf4j
@Component
class AccessReview {

	private static final Duration BOUND = Duration.ofSeconds(5);

	private final HttpReview http;

	private final ZooKeeperReview zooKeeper;

	private final ZnodeReview znodes;

	private final Set<Finding> logged = ConcurrentHashMap.newKeySet();

	AccessReview(AccessMode mode, ServerProperties server, Coordination coordination, AclProperties acl,
			ZnodeRoots roots, SslBundles bundles, Environment environment, ObjectProvider<AclKeeper> keeper) {
		Binder settings = Binder.get(environment);
		this.http = new HttpReview(mode.isOpen(), server, settings);
		this.zooKeeper = new ZooKeeperReview(coordination, acl, bundles, settings);
		this.znodes = new ZnodeReview(coordination,
				List.of(ZnodeRoots.ROSTER, roots.config(), roots.instances(), roots.services(), roots.locks()));
		// Before the first round, the znodes of a new installation are still open.
		keeper.ifAvailable((rounds) -> rounds.afterEachRound(this::logZnodes));
	}

	/** Warnings first. Blocks until ZooKeeper answers, for five seconds at most. */
	List<Finding> findings() {
		List<Finding> ofZnodes = this.znodes.findings()
			.completeOnTimeout(List.of(ZnodeReview.UNKNOWN), BOUND.toMillis(), TimeUnit.MILLISECONDS)
			.join();
		return Stream.of(this.http.findings(), this.zooKeeper.findings(), ofZnodes)
			.flatMap(List::stream)
			.sorted(Comparator.comparing((finding) -> !finding.severity().equals(Finding.WARNING)))
			.toList();
	}

	@EventListener(ApplicationReadyEvent.class)
	void logSettings() {
		// Both services log these two where they read the settings.
		Set<String> elsewhere = Set.of(HttpReview.SESSION_KEY, HttpReview.NO_AUDIENCE);
		logOnce(this.http.findings().stream().filter((finding) -> !elsewhere.contains(finding.code())).toList());
		logOnce(this.zooKeeper.findings());
	}

	private void logZnodes() {
		var unused = this.znodes.findings().thenAccept(this::logOnce);
	}

	private void logOnce(List<Finding> findings) {
		for (Finding finding : findings) {
			if (finding.severity().equals(Finding.WARNING) && this.logged.add(finding)) {
				log.warn("Open access: {} {}", finding.detail(), finding.action());
			}
		}
	}

}
