package io.roster.lockservice.tasks;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.coordination.Node;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/**
 * The last pause of each task, in a persistent znode. Thread-safe.
 */
@RequiredArgsConstructor
final class Pauses {

	static final String FOLDER = ScheduledTasks.STATE_ROOT + "/pauses";

	private final ZnodeTree tree;

	Optional<State> find(String task) {
		return this.tree.read(path(task), State.class);
	}

	List<String> taskIds() {
		return this.tree.snapshot().children(FOLDER).stream().map(Node::name).toList();
	}

	/**
	 * Returns the pause that forbids an announced run. Without access to the pauses,
	 * nobody can have paused a task, so tasks keep running.
	 */
	Optional<Task.Pause> forbidding(String announcement) {
		if (!this.tree.isRefused()) {
			this.tree.requireLoaded();
		}
		if (this.tree.snapshot().children(FOLDER).isEmpty()) {
			return Optional.empty();
		}
		return Announcement.parse(announcement)
			.filter((run) -> run.requestedBy() == null)
			.map(Announcement::task)
			.flatMap(this::find)
			.map(State::pause);
	}

	/** Pauses a task, or replaces its pause. Blocks. */
	void pause(Task task, Task.Pause pause, Op audit) {
		State state = new State(task.name(), task.application(), pause, null);
		this.tree.commit((snapshot, znodes) -> List.of(audit,
				snapshot.node(path(task.id()))
					.map((node) -> ZnodeTree.update(node, state))
					.orElseGet(() -> ZnodeTree.create(znodes, path(task.id()), state, CreateMode.PERSISTENT))));
	}

	/** Ends the pause of a task, and returns whether it had one. Blocks. */
	boolean resume(Task task, Instant now, Op audit) {
		State state = State.resumed(task.name(), task.application(), now);
		return this.tree.commit((snapshot, _) -> snapshot.node(path(task.id()))
			.filter(Pauses::isPaused)
			.map((node) -> List.of(audit, ZnodeTree.update(node, state)))
			.orElse(List.of()));
	}

	/** Deletes the ended pauses of tasks that no longer exist. Blocks. */
	void deleteEnded(Predicate<String> exists) {
		this.tree.commit((snapshot, _) -> snapshot.children(FOLDER)
			.stream()
			.filter((node) -> !isPaused(node) && !exists.test(node.name()))
			.map(ZnodeTree::delete)
			.toList());
	}

	private static boolean isPaused(Node node) {
		return ZnodeTree.parse(node, State.class).map(State::pause).isPresent();
	}

	private static String path(String task) {
		return FOLDER + "/" + task;
	}

	/** A pause or its end. It names the task, because it outlasts the task's runs. */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record State(String name, @Nullable String application, Task.@Nullable Pause pause, @Nullable Instant resumedAt) {

		State {
			Objects.requireNonNull(name);
		}

		static State resumed(String name, @Nullable String application, Instant at) {
			return new State(name, application, null, at);
		}

	}

}
