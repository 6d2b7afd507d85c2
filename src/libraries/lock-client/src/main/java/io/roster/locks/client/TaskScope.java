package io.roster.locks.client;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;

import io.roster.locks.AcquireRequest;
import io.roster.locks.LockNames;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether the scheduled tasks of a client belong to one application, or are
 * shared with all applications. This class is immutable.
 * <p>
 * Instances of all releases must compute the same names.
 *
 * @see LockClientBuilder#taskScope(TaskScope)
 */
public final class TaskScope {

	private static final TaskScope UNNAMED = new TaskScope(null, true);

	/** The length of the parts around the task in {@code task:<task>:<hash>}. */
	private static final int CLAIM_FRAME_LENGTH = "task::00000000".length();

	private static final Pattern UNSAFE_IN_ID = Pattern.compile("[^A-Za-z0-9._-]");

	private final @Nullable String application;

	private final boolean isOwn;

	private TaskScope(@Nullable String application, boolean isOwn) {
		if (application != null && application.isBlank()) {
			throw new IllegalArgumentException("the name of the application must not be blank");
		}
		this.application = application;
		this.isOwn = isOwn;
	}

	/**
	 * Creates a scope in which all applications share tasks with the same name.
	 * @param application the name that the lock service shows for the tasks that this
	 * client has claimed, or {@code null} for none
	 * @return the scope
	 * @throws IllegalArgumentException if the name is blank
	 */
	public static TaskScope shared(@Nullable String application) {
		return new TaskScope(application, false);
	}

	/**
	 * Creates a scope in which only the instances of one application share tasks.
	 * @param application the name of the application
	 * @return the scope
	 * @throws IllegalArgumentException if the name is blank
	 */
	public static TaskScope ownedBy(String application) {
		return new TaskScope(application, true);
	}

	/**
	 * Returns the scope of an application whose tasks cannot be its own, because it has
	 * no name. Such an application can take locks, but cannot run tasks.
	 * @return the scope
	 */
	public static TaskScope unnamed() {
		return UNNAMED;
	}

	/**
	 * Checks that a task can run in this scope.
	 * @param task the name of the task, for the message
	 * @throws IllegalStateException if this scope is {@link #unnamed()}
	 */
	public void requireApplication(String task) {
		if (this.isOwn && this.application == null) {
			throw new IllegalStateException(("The scheduled task %s belongs to its application, which has no name. "
					+ "Set spring.application.name. To share tasks with all other applications, "
					+ "set roster.locks.client.own-tasks=false")
				.formatted(task));
		}
	}

	/**
	 * Returns the name of the lock that a ShedLock task holds, and under which a
	 * {@code @WithLock} task records its {@code keepAtLeast}. In a shared scope, that is
	 * the declared name. An application's own lock is {@code <application>:<name>}, with
	 * the application URL-encoded. If that is too long for a lock, a digest replaces its
	 * end.
	 * @param name the name of the lock in the task's declaration
	 * @return the name at the lock service
	 */
	public String lockName(String name) {
		return qualify(name, LockNames.MAX_LENGTH);
	}

	/**
	 * Returns the name of the lock that stores the claims of a task.
	 * @param task the readable name of the task
	 * @param hash a number that distinguishes tasks with the same readable name
	 * @return the name at the lock service
	 */
	public String claimName(String task, int hash) {
		return "task:%s:%08x".formatted(qualify(task, LockNames.MAX_LENGTH - CLAIM_FRAME_LENGTH), hash);
	}

	/**
	 * Returns the id under which the lock service keeps the runs of a task. Unlike the
	 * name of the claims, it depends on neither the lock nor the schedule.
	 */
	String taskId(String name, String identity) {
		String owner = this.isOwn ? Objects.requireNonNullElse(this.application, "") : "";
		byte[] key = String.join("\n", owner, name, identity).getBytes(StandardCharsets.UTF_8);
		String readable = UNSAFE_IN_ID.matcher(owner.isEmpty() ? name : owner + "." + name).replaceAll("_");
		return "%.150s~%016x".formatted(readable, UUID.nameUUIDFromBytes(key).getLeastSignificantBits());
	}

	@Nullable String application() {
		return this.application;
	}

	private String qualify(String name, int maxLength) {
		if (!this.isOwn || this.application == null) {
			return name;
		}
		String qualified = URLEncoder.encode(this.application, StandardCharsets.UTF_8) + ":" + name;
		String stored = LockNames.stored(qualified);
		if (stored.length() <= maxLength) {
			return qualified;
		}
		String digest = "~" + UUID.nameUUIDFromBytes(stored.getBytes(StandardCharsets.UTF_8));
		return stored.substring(0, maxLength - digest.length()) + digest;
	}

	/**
	 * Returns the options for the lock of a task, whose metadata names the application.
	 * If the lock service rejects that metadata, the client acquires the lock without the
	 * name.
	 * @param options the options for an ordinary lock
	 * @return the options for the lock of a task
	 */
	public AcquireOptions describe(AcquireOptions options) {
		Map<String, String> metadata = new HashMap<>(options.metadata());
		if (this.application != null) {
			metadata.put(AcquireRequest.APPLICATION, this.application);
		}
		return options.withMetadata(metadata);
	}

}
