package io.roster.registry.ensemble.znode;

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

	private final Map<String, Shared> mirrors = new HashMap<>();

	private @Nullable Coordination session;

	/**
	 * A mirror of a path, without data. Give it back with {@link #close(Mirror)}.
	 */
	synchronized Mirror open(String path) {
		Shared shared = this.mirrors.computeIfAbsent(path,
				(key) -> new Shared(session().mirror(path, MirrorOptions.namesOnly()), 0));
		this.mirrors.put(path, new Shared(shared.mirror(), shared.readers() + 1));
		return shared.mirror();
	}

	synchronized void close(Mirror mirror) {
		this.mirrors.computeIfPresent(mirror.root(), (path, shared) -> {
			if (shared.readers() > 1) {
				return new Shared(shared.mirror(), shared.readers() - 1);
			}
			shared.mirror().close();
			return null;
		});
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

	private record Shared(Mirror mirror, int readers) {
	}

}
