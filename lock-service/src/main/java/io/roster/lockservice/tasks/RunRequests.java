package io.roster.lockservice.tasks;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
import io.roster.coordination.thread.TaskThread;
import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.LocksUnavailableException;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/**
 * The requests to run a task now. Each is an ephemeral znode. An instance accepts it with
 * an update, and its replica withdraws it with a deletion. Both check the version, so
 * exactly one of them succeeds. Thread-safe.
 */
public final class RunRequests {

	/** How long a request waits for an instance. */
	public static final Duration PATIENCE = Duration.ofSeconds(30);

	static final String FOLDER = ScheduledTasks.STATE_ROOT + "/requests";

	/** The instance that has accepted a request may repeat its call for this long. */
	private static final Duration RETENTION = Duration.ofMinutes(1);

	private final ZnodeTree tree;

	private final TaskThread thread;

	private final Clock clock;

	private final Map<String, CompletableFuture<Optional<Accepted>>> waitingByRun = new ConcurrentHashMap<>();

	RunRequests(ZnodeTree tree, TaskThread thread, Clock clock) {
		this.tree = tree;
		this.thread = thread;
		this.clock = clock;
		tree.onChange(this::answerAccepted);
	}

	/**
	 * Stores a request, unless another one for the task is open. Blocks.
	 * @return a future with the instance that accepts the request in time, or
	 * {@code null} if nothing was stored
	 */
	@Nullable CompletableFuture<Optional<Accepted>> open(Task task, String run, String by, Op audit) {
		Request request = new Request(task.id(), task.application(), by, this.clock.instant().plus(PATIENCE), null,
				null);
		boolean isStored = this.tree.commit((snapshot, znodes) -> {
			Optional<Node> schedule = snapshot.node(PublishedReports.path(task.id()));
			if (schedule.isEmpty() || openOffers(snapshot).anyMatch((offer) -> offer.task().equals(task.id()))) {
				return List.of();
			}
			// The new version of the task's znode fails a request at another replica.
			return List.of(ZnodeTree.create(znodes, path(run), request, CreateMode.EPHEMERAL),
					ZnodeTree.touch(schedule.get()), audit);
		});
		if (!isStored) {
			return null;
		}
		CompletableFuture<Optional<Accepted>> answer = new CompletableFuture<>();
		this.waitingByRun.put(run, answer);
		answerAccepted();
		return answer;
	}

	private void answerAccepted() {
		for (String run : this.waitingByRun.keySet()) {
			this.tree.read(path(run), Request.class)
				.filter((request) -> request.instance() != null)
				.ifPresent((request) -> answer(run,
						(future) -> future.complete(Optional.of(new Accepted(run, request.owner())))));
		}
	}

	private void answer(String run, Consumer<CompletableFuture<Optional<Accepted>>> action) {
		CompletableFuture<Optional<Accepted>> future = this.waitingByRun.remove(run);
		if (future != null) {
			action.accept(future);
		}
	}

	/**
	 * Withdraws this replica's requests that have waited in vain, and deletes old ones.
	 * Blocks.
	 */
	void expire() {
		Instant now = this.clock.instant();
		for (String run : this.waitingByRun.keySet()) {
			if (this.tree.read(path(run), Request.class).filter((request) -> request.isOpen(now)).isEmpty()) {
				withdraw(run);
			}
		}
		try {
			this.tree.commit((snapshot, _) -> snapshot.children(FOLDER)
				.stream()
				.filter((node) -> parse(node).filter((request) -> request.until().plus(RETENTION).isAfter(now))
					.isEmpty())
				.map(ZnodeTree::delete)
				.toList());
		}
		catch (LocksUnavailableException _) {
			// The next round deletes them.
		}
	}

	private void withdraw(String run) {
		try {
			boolean isWithdrawn = this.tree.commit((snapshot, _) -> snapshot.node(path(run))
				.stream()
				.filter((node) -> parse(node).map(Request::instance).isEmpty())
				.map(ZnodeTree::delete)
				.toList());
			if (isWithdrawn) {
				answer(run, (future) -> future.complete(Optional.empty()));
				return;
			}
			answerAccepted();
			answer(run, (future) -> future.completeExceptionally(LocksUnavailableException
				.because("the request was lost with this replica's session; check whether the task has run")));
		}
		catch (RuntimeException ex) {
			answer(run, (future) -> future.completeExceptionally(ex));
		}
	}

	/** Returns the open requests for some tasks. */
	List<Offer> offersFor(List<TaskReport> reports) {
		return openOffers(this.tree.snapshot())
			.filter((offer) -> reports.stream().anyMatch((report) -> report.task().equals(offer.task())))
			.toList();
	}

	private Stream<Offer> openOffers(Snapshot snapshot) {
		Instant now = this.clock.instant();
		return snapshot.children(FOLDER)
			.stream()
			.flatMap((node) -> parse(node).filter((request) -> request.isOpen(now))
				.map((request) -> new Offer(request.task(), node.name(), request.requestedBy()))
				.stream());
	}

	/**
	 * Gives a request to an instance, unless it has expired or another instance has it.
	 * @param run the id of the requested run
	 * @param acceptance the instance
	 * @param authorize receives the application of the task, and throws if the caller may
	 * not run its tasks
	 * @return a future that says whether this instance must run the task
	 * @throws InvalidLockRequestException if a field is invalid
	 */
	public CompletableFuture<Boolean> accept(String run, Acceptance acceptance, Consumer<@Nullable String> authorize) {
		String path = path(Fields.uuid("run", run));
		String instance = Fields.uuid("instance", acceptance.instance());
		String task = Fields.taskId(acceptance.task());
		return CompletableFuture.supplyAsync(() -> {
			this.tree.sync();
			this.tree.read(path, Request.class).ifPresent((request) -> authorize.accept(request.application()));
			boolean isAccepted = this.tree.commit((snapshot, _) -> snapshot.node(path)
				.flatMap((node) -> parse(node)
					.filter((request) -> request.task().equals(task) && request.isOpen(this.clock.instant()))
					.map((request) -> ZnodeTree.update(node,
							request.acceptedBy(instance, Fields.optionalText(acceptance.owner())))))
				.stream()
				.toList());
			return isAccepted
					|| this.tree.read(path, Request.class).map(Request::instance).equals(Optional.of(instance));
		}, this.thread);
	}

	private static Optional<Request> parse(Node node) {
		return ZnodeTree.parse(node, Request.class);
	}

	private static String path(String run) {
		return FOLDER + "/" + run;
	}

	/**
	 * The content of a znode. The deadline also ends the request of a replica that has
	 * died.
	 */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Request(String task, @Nullable String application, String requestedBy, Instant until,
			@Nullable String instance, @Nullable String owner) {

		Request {
			Objects.requireNonNull(task);
			Objects.requireNonNull(until);
		}

		private boolean isOpen(Instant now) {
			return this.instance == null && now.isBefore(this.until);
		}

		private Request acceptedBy(String instance, @Nullable String owner) {
			return new Request(this.task, this.application, this.requestedBy, this.until, instance, owner);
		}

	}

	/** A request that is offered to an instance. */
	@Schema(name = "TaskRequest", description = "A request to run a task now.")
	public record Offer(@Schema(description = "The id of the task") String task,
			@Schema(description = "The id that the run will have") String run,
			@Schema(description = "Who asked for the run") String requestedBy) {
	}

	/** The unchecked fields with which an instance accepts a request. */
	@Schema(name = "TaskAcceptance", description = "The instance that is about to run a requested task.")
	public record Acceptance(
			@Schema(description = "The id of the instance, a UUID", example = "5f0c7c2e-8f3b-4a53-9c0e-6a2f6f1f3f11",
					requiredMode = RequiredMode.REQUIRED) @Nullable String instance,
			@Schema(description = "The name of the process", example = "billing@host:12") @Nullable String owner,
			@Schema(description = "The id of the task", example = "Billing.close-5f0c7c2e",
					requiredMode = RequiredMode.REQUIRED) @Nullable String task) {
	}

	/** A request that an instance has accepted. */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	@Schema(name = "AcceptedTaskRun", description = "A run that an instance has accepted.")
	public record Accepted(@Schema(description = "The id of the run") String run,
			@Schema(description = "The name of the process") @Nullable String owner) {
	}

}
