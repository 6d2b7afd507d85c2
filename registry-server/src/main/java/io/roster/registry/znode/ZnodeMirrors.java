package io.roster.registry.znode;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import io.roster.coordination.Coordination;
import io.roster.coordination.CoordinationOptions;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import jakarta.annotation.PreDestroy;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * The mirrors of the znodes that somebody looks at: one for each path, however many look.
 * It is closed with its last reader. They have a session of their own, because a member
 * keeps a watch that is taken away while others of the same session may need it.
 */
@Component
@RequiredArgsConstructor
class ZnodeMirrors {

	private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);

	private final Coordination coordination;

	private final Map<String, Mirror> mirrors = new HashMap<>();

	/** How many readers each path has. */
	private final Map<String, Integer> readers = new HashMap<>();

	private @Nullable Coordination session;

	/**
	 * A mirror of a path, without data. Give it back with {@link #close(Mirror)}.
	 */
	synchronized Mirror open(String path) {
		Mirror mirror = this.mirrors.computeIfAbsent(path, (key) -> session().mirror(path, MirrorOptions.namesOnly()));
		this.readers.merge(path, 1, Integer::sum);
		return mirror;
	}

	synchronized void close(Mirror mirror) {
		if (this.readers.computeIfPresent(mirror.root(), (path, count) -> (count > 1) ? count - 1 : null) == null) {
			this.mirrors.remove(mirror.root());
			mirror.close();
		}
	}

	private Coordination session() {
		if (this.session == null) {
			this.session = Coordination.connect(
					this.coordination.client().getZookeeperClient().getCurrentConnectionString(), SESSION_TIMEOUT,
					CoordinationOptions.defaults()
						.withAccess(this.coordination.access())
						.withTls(this.coordination.tls()));
		}
		return this.session;
	}

	@PreDestroy
	synchronized void stop() {
		if (this.session != null) {
			this.session.close();
		}
	}

}
