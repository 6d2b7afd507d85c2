package io.roster.lockservice;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import javax.net.ssl.SSLContext;

import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.MemberTls;
import io.roster.ensemble.MemberTls.Mode;
import io.roster.ensemble.TestCertificates;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * While the ensemble and the lock service go from plain connections to TLS, and while all
 * certificates are replaced, no call fails and no lock is lost.
 */
@Isolated("the settings of members with TLS are those of the whole JVM")
@Tag("slow")
class EncryptedEnsembleTests {

	private static final Duration BOUND = Duration.ofSeconds(60);

	@TempDir
	private Path folder;

	@Test
	void locksWorkWhileTheEnsembleSwitchesToTlsAndRotatesCertificates() throws Exception {
		TestCertificates old = TestCertificates.create(this.folder, "old");
		TestCertificates next = TestCertificates.create(this.folder, "next");
		AtomicReference<SSLContext> members = new AtomicReference<>(old.context(old, next));
		write(old, old, next);
		try (LocalEnsemble ensemble = LocalEnsemble.start(3);
				Replica plain = Replica.start(ensemble.connectString()).awaitReady()) {
			Replica encrypted;
			try (LockClient client = plain.client("holder"); Load load = new Load(client)) {
				restart(ensemble, members, Mode.OFFERED);
				encrypted = encrypted(ensemble);
				load.assertOk();
			}
			try (encrypted; LockClient client = encrypted.client("holder"); Load load = new Load(client)) {
				restart(ensemble, members, Mode.PREFERRED);
				restart(ensemble, members, Mode.REQUIRED);
				load.assertOk();
				// Each side trusts both certificates until all have the new one.
				members.set(next.context(old, next));
				write(next, old, next);
				restart(ensemble, members, Mode.REQUIRED);
				load.assertOk();
			}
		}
	}

	private static void restart(LocalEnsemble ensemble, AtomicReference<SSLContext> contexts, Mode mode) {
		ensemble.memberIds().forEach((id) -> ensemble.restart(id, new MemberTls(contexts::get, mode, true)));
	}

	private Replica encrypted(LocalEnsemble ensemble) {
		return Replica
			.start(ensemble.connectString(), "roster.zookeeper.ssl.bundle=zk",
					"spring.ssl.bundle.pem.zk.reload-on-update=true",
					"spring.ssl.bundle.pem.zk.keystore.certificate=" + this.folder.resolve("own.crt"),
					"spring.ssl.bundle.pem.zk.keystore.private-key=" + this.folder.resolve("own.key"),
					"spring.ssl.bundle.pem.zk.truststore.certificate=" + this.folder.resolve("trusted.crt"))
			.awaitReady();
	}

	private void write(TestCertificates own, TestCertificates... trusted) throws IOException {
		Files.writeString(this.folder.resolve("own.crt"), TestCertificates.certificatesPem(own));
		Files.writeString(this.folder.resolve("own.key"), own.keyPem());
		Files.writeString(this.folder.resolve("trusted.crt"), TestCertificates.certificatesPem(trusted));
	}

	/** Holds one lock, and takes another one again and again. */
	private static final class Load implements AutoCloseable {

		private final HeldLock held;

		private final AtomicInteger taken = new AtomicInteger();

		private final Thread thread;

		private volatile boolean stopped;

		private volatile @Nullable Exception failure;

		Load(LockClient client) throws InterruptedException {
			this.held = client.acquire("held", AcquireOptions.defaults().withTtl(Duration.ofSeconds(30)));
			this.thread = new Thread(() -> run(client), "load");
			this.thread.start();
		}

		private void run(LockClient client) {
			try {
				while (!this.stopped) {
					client.acquire("taken", AcquireOptions.defaults().withMaxWait(BOUND)).close();
					this.taken.incrementAndGet();
				}
			}
			catch (Exception ex) {
				this.failure = ex;
			}
		}

		void assertOk() {
			int before = this.taken.get();
			await().atMost(BOUND).until(() -> this.taken.get() > before + 1 || this.failure != null);
			assertThat(this.failure).isNull();
			assertThat(this.held.isHeld()).isTrue();
		}

		@Override
		public void close() throws InterruptedException {
			this.stopped = true;
			this.thread.join();
			this.held.close();
		}

	}

}
