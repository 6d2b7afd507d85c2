package io.roster.registry.console;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import io.roster.coordination.Subscription;
import io.roster.http.stream.StreamEvent;
import io.roster.registry.shared.changes.ChangeLog;
import io.roster.registry.shared.changes.ChangeLogEntry.Area;
import io.roster.registry.shared.changes.ChangeView;
import io.roster.registry.shared.changes.Retention;
import io.roster.registry.shared.secrets.Maskable;
import io.roster.registry.shared.secrets.SecretAccess;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Publishes {@code changes} events, which report who changed instances or configuration,
 * and why. Changes to znodes are omitted, because not every viewer is allowed to see
 * them.
 */
@Component
@RequiredArgsConstructor
class ChangesFeed implements ConsoleFeed {

	private static final int LATEST = 200;

	private final ChangeLog log;

	@Override
	public Subscription subscribe(@Nullable String authorization, Consumer<StreamEvent> events) {
		return this.log.subscribe(() -> events.accept(new StreamEvent("changes", null, this::latest)), (change) -> {
			if (change.area() != Area.ZNODE) {
				events.accept(new StreamEvent("changes", null, () -> new Changes(List.of(change))));
			}
		});
	}

	/**
	 * The console needs an older change of a status to show who set it, unless the change
	 * is that of a host: only the earliest releases stored no author in the instance.
	 */
	private Changes latest() {
		Retention recent = new Retention(LATEST);
		Set<String> registrations = new HashSet<>();
		List<ChangeView> changes = new ArrayList<>();
		for (ChangeView change : this.log.latest().filter((each) -> each.area() != Area.ZNODE).toList()) {
			boolean isRecent = recent.keeps(Long.parseLong(change.revision()), change.hostChange());
			boolean isLatestStatus = change.area() == Area.INSTANCE && change.detail() != null
					&& registrations.add(String.valueOf(change.registration()));
			if (isRecent || (isLatestStatus && change.hostChange() == null)) {
				changes.add(change);
			}
		}
		return new Changes(changes);
	}

	/**
	 * The data of a {@code changes} event.
	 *
	 * @param changes the changes, newest first
	 */
	record Changes(List<ChangeView> changes) implements Maskable {

		@Override
		public Changes maskedFor(SecretAccess access) {
			return new Changes(this.changes.stream().map((change) -> change.maskedFor(access)).toList());
		}

	}

}
