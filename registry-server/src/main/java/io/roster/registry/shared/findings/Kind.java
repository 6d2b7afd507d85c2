package io.roster.registry.shared.findings;

import java.util.Locale;

import com.fasterxml.jackson.annotation.JsonValue;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of findings, in the order in which they are listed within a level.
 */
@RequiredArgsConstructor
public enum Kind {

	/** Has the level of its code, such as {@code member-down}. */
	ENSEMBLE(Level.WARNING),

	UNLOADED(Level.CRITICAL),

	STALE(Level.CRITICAL),

	EVEN(Level.NOTICE),

	DOWN(Level.CRITICAL, "services have no instance up", "roster services"),

	DEGRADED(Level.WARNING, "services are partly down", "roster services"),

	REDUCED(Level.NOTICE, "services lack a few instances", "roster services"),

	FLAPPING(Level.WARNING, "instances come and go", "roster events"),

	SUSPECTS(Level.NOTICE, "services have instances that may be gone", "roster services"),

	OUT(Level.PLANNED, "instances are taken out", "roster services"),

	UNREACHABLE(Level.WARNING),

	CENTRE(Level.WARNING, "reserves are stale", null),

	RESERVE(Level.WARNING, "services live on their reserve", null),

	IMPORT(Level.WARNING, "imports fail", null),

	FAILURE(Level.CRITICAL, "services fail", null),

	CUTOFF(Level.NOTICE, "callers are cut off", null),

	FAILING(Level.NOTICE, "services fail at an instance that cannot be ejected", null),

	MISSING(Level.NOTICE, "services are called, but have no instance", null),

	SICK(Level.WARNING, "instances are ejected by most callers", null),

	EJECTED(Level.NOTICE, "instances are ejected by some callers", null),

	LOCKS_GONE(Level.CRITICAL),

	NOLOCKS(Level.WARNING),

	NO_LOCK_SERVICE(Level.WARNING),

	DEADLOCK(Level.CRITICAL, "groups of owners are in a deadlock", "roster locks"),

	WAIT(Level.WARNING, "owners hold locks that others wait for", "roster locks"),

	TASK_FAILED(Level.WARNING, "tasks have failed", "roster tasks"),

	TASK_MISSED(Level.WARNING, "tasks are not getting done", "roster tasks"),

	TASK_PAUSED(Level.NOTICE, "tasks are paused", "roster tasks"),

	TASK_OVERDUE(Level.NOTICE, "tasks were due, and no instance has started them", "roster tasks"),

	TASK_LONG(Level.NOTICE, "tasks still run, and their next due time has passed", "roster tasks"),

	LIMIT(Level.WARNING, "limits are nearly reached", null),

	MISSED(Level.WARNING, "applications have started without stored values", null),

	REFUSED(Level.WARNING, "values are refused", "roster config get APPLICATION"),

	SHARE(Level.WARNING, "lanes have a share, and no instance up", null),

	UNREAD(Level.WARNING);

	/** The level, unless a finding states another one. */
	final Level level;

	/** The words after "3 more", or {@code null} if each finding has its own line. */
	final @Nullable String plural;

	/** The command that shows all findings of this kind. */
	final @Nullable String command;

	Kind(Level level) {
		this(level, null, null);
	}

	/** Returns the name in the API, such as {@code task-failed}. */
	@JsonValue
	public String code() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

}
