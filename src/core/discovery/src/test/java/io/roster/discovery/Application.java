package io.roster.discovery;

import java.time.Duration;
import java.util.List;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.DirectoryOptions;
import io.roster.discovery.registration.PatientRegistrar;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.registration.Registration;
import io.roster.ensemble.Clients;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * What one application has: a connection, a mirror, a registrar and a directory. The
 * registrar may have a mirror of its own nodes for itself, as in an application that only
 * registers; the directory then shows the test what everybody sees.
 */
public final class Application implements AutoCloseable {

	public static final Duration BOUND = Duration.ofSeconds(30);

	private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

	public final Coordination coordination;

	public final Mirror mirror;

	public final Registrar registrar;

	private final List<Mirror> registrars;

	public final Directory directory;

	public Application(String connectString, String root) {
		this(connectString, root, Clients.SESSION);
	}

	public Application(String connectString, String root, Duration sessionTimeout) {
		this(connectString, root, sessionTimeout, MirrorOptions.withData(), null);
	}

	private Application(String connectString, String root, Duration sessionTimeout, MirrorOptions registrars,
			@Nullable String curatorRoot) {
		this.coordination = Coordination.connect(connectString, sessionTimeout);
		this.mirror = this.coordination.mirror(root, MirrorOptions.withData());
		Mirror own = registrars.ownSessionOnly() ? this.coordination.mirror(root, registrars) : this.mirror;
		Mirror curator = (curatorRoot != null) ? this.coordination.mirror(curatorRoot, registrars) : null;
		this.registrar = (curator != null) ? PatientRegistrar.over(own, curator) : PatientRegistrar.over(own);
		this.registrars = (curator != null) ? List.of(own, curator) : List.of(own);
		// What is gone is gone: doubts have tests of their own.
		this.directory = Directory.over(this.mirror, DirectoryOptions.defaults().withSuspectGrace(Duration.ZERO));
	}

	/** One that registers in both layouts, and reads the sequential one. */
	public static Application inBothLayouts(String connectString, String root, String curatorRoot) {
		return new Application(connectString, root, Clients.SESSION, MirrorOptions.withData(), curatorRoot);
	}

	/** One that registers by a mirror of the given kind. */
	public static Application registeringBy(MirrorOptions registrars, String connectString, String root) {
		return new Application(connectString, root, Clients.SESSION, registrars, null);
	}

	/** One that registers in both layouts by mirrors of its own nodes. */
	public static Application registeringInBothLayouts(String connectString, String root, String curatorRoot) {
		return new Application(connectString, root, Clients.SESSION, MirrorOptions.ownNodes(), curatorRoot);
	}

	/** Waits until it has read what is there, and what it registers is sent at once. */
	public Application ready() {
		this.directory.readFromEnsemble().orTimeout(BOUND.toSeconds(), java.util.concurrent.TimeUnit.SECONDS).join();
		await().atMost(BOUND)
			.pollInterval(POLL_INTERVAL)
			.until(() -> this.registrars.stream().allMatch((mirror) -> mirror.handle() != null));
		return this;
	}

	public long session() {
		return this.coordination.sessionId().orElseThrow();
	}

	public Registration register(String service, int port) {
		Registration registration = this.registrar.register(service, InstanceData.at("127.0.0.1", port));
		registration.registered().orTimeout(BOUND.toSeconds(), java.util.concurrent.TimeUnit.SECONDS).join();
		return registration;
	}

	public List<String> ids(String service) {
		return this.directory.instances(service).instances().stream().map(Instance::id).toList();
	}

	public void awaitIds(String service, String... ids) {
		await().atMost(BOUND).pollInterval(POLL_INTERVAL).untilAsserted(() -> {
			assertThat(this.directory.instances(service).stale()).isFalse();
			assertThat(ids(service)).containsExactly(ids);
		});
	}

	@Override
	public void close() {
		this.registrar.close();
		this.directory.close();
		this.coordination.close();
	}

}
