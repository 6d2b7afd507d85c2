package io.roster.discovery.registration;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import io.roster.coordination.Subscription;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;

/**
 * One instance that a {@link Registrar} keeps registered until {@link #deregister()} or
 * {@link #close()}.
 * <p>
 * The instance has a znode, whose name is the id of the instance. If the ZooKeeper
 * session is lost, or if somebody deletes the znode, the registrar creates a new one. The
 * id then changes. In the layout of Curator, the id stays the same.
 * <p>
 * If the registrar uses both layouts, the instance has a znode in each. The id is that of
 * the sequential znode. The returned futures complete when both znodes are written or
 * deleted.
 * <p>
 * All methods may be called by several threads at the same time. None of them blocks.
 */
public final class Registration implements AutoCloseable {

	private final InstanceWriter writer;

	private final DesiredData desiredData;

	/** One for each layout. The first one has the id of the registration. */
	private final List<Reconciler> reconcilers;

	private final RegisteredId identity;

	private final RegistrarTasks tasks;

	private final Duration confirmationTimeout;

	private volatile boolean closing;

	private InstanceData data;

	Registration(InstanceWriter writer, DesiredData desiredData, List<Reconciler> reconcilers, RegistrarTasks tasks,
			Duration confirmationTimeout) {
		this.writer = writer;
		this.desiredData = desiredData;
		this.reconcilers = List.copyOf(reconcilers);
		this.identity = this.reconcilers.get(0).identity();
		this.tasks = tasks;
		this.confirmationTimeout = confirmationTimeout;
		this.data = desiredData.effective();
	}

	/**
	 * Returns the name of the service.
	 * @return the name
	 */
	public String service() {
		return this.writer.service();
	}

	/**
	 * Returns the first id of the instance, for example {@code bikesvc0000000010}, as
	 * soon as the instance is registered.
	 * @return a future that the thread of the registrar completes. While ZooKeeper is
	 * unreachable, the future waits. It fails only if the registration ends before the
	 * instance was registered
	 */
	public CompletableFuture<String> registered() {
		return this.identity.firstId().copy();
	}

	/**
	 * Returns the current id of the instance. While ZooKeeper is unreachable, this is the
	 * last known id.
	 * @return the id, or empty while the instance has no znode: before the first
	 * registration, before the next one after a lost session, and after the end
	 */
	public Optional<String> registeredAs() {
		return this.identity.current();
	}

	boolean keeps(String service, String instanceId) {
		return !this.closing && this.writer.service().equals(service)
				&& this.writer.registrationId().equals(instanceId);
	}

	boolean ended() {
		return this.reconcilers.stream().allMatch((each) -> each.deregistered().isDone());
	}

	List<Reconciler> reconcilers() {
		return this.reconcilers;
	}

	CompletableFuture<Void> deregistered() {
		return all(Reconciler::deregistered);
	}

	private CompletableFuture<Void> all(Function<Reconciler, CompletableFuture<Void>> each) {
		return CompletableFuture.allOf(this.reconcilers.stream().map(each).toArray(CompletableFuture[]::new));
	}

	/**
	 * Adds a listener for the id. The listener first gets the current id, and then each
	 * change. The calls come one after another, usually on the thread of the registrar.
	 * @param listener gets the id, or empty while the instance is not registered. It must
	 * not block
	 * @return the subscription; closing it removes the listener
	 */
	public Subscription onChange(Consumer<Optional<String>> listener) {
		this.tasks.run(() -> this.identity.add(listener));
		return () -> this.tasks.run(() -> this.identity.remove(listener));
	}

	/**
	 * Returns the data that the application has set. It may not be written to ZooKeeper
	 * yet.
	 * @return the data, without the changes of operators
	 */
	public synchronized InstanceData data() {
		return this.data;
	}

	/**
	 * Returns the data that callers see: {@link #data()}, with the changes that an
	 * operator or another program has written into a znode of the instance.
	 * <ul>
	 * <li>If an operator sets a status other than {@code UP}, this status replaces the
	 * status of the application. It also stays when the instance registers again after a
	 * lost session. It ends when an operator sets {@code UP}. Then the status of the
	 * application counts again.
	 * <li>If the application itself sets {@code DRAINING}, this status has priority.
	 * <li>Entries of the metadata that an operator has set or removed stay so.
	 * <li>The address and the port are always those of the application.
	 * </ul>
	 * @return the data, with the changes that this process has received
	 */
	public InstanceData effective() {
		return this.desiredData.effective();
	}

	/**
	 * Changes the status of the application. The znode and the id stay. A status that an
	 * operator has set has priority, see {@link #effective()}.
	 * @param status the new status
	 * @return a future that completes when ZooKeeper has stored the change. Later changes
	 * may already be stored, too. The future fails if the registration ends before
	 */
	public CompletableFuture<Void> status(InstanceStatus status) {
		return update((before) -> before.withStatus(status));
	}

	/**
	 * Replaces the metadata. The znode and the id stay.
	 * @param metadata all metadata, also the entries that stay the same
	 * @return a future as for {@link #status}
	 * @throws IllegalArgumentException if the data of the instance would be too large
	 */
	public CompletableFuture<Void> metadata(Map<String, String> metadata) {
		return update((before) -> before.withMetadata(metadata));
	}

	/**
	 * Changes the data of the instance. The znode and the id stay.
	 * @param change gets {@link #data()}, and returns the new data
	 * @return a future as for {@link #status}
	 * @throws IllegalArgumentException if the new data is too large
	 */
	public synchronized CompletableFuture<Void> update(UnaryOperator<InstanceData> change) {
		InstanceData updated = change.apply(this.data);
		this.writer.write(updated);
		this.data = updated;
		this.tasks.run(() -> this.desiredData.changeOwn(updated));
		return all(this::written);
	}

	private CompletableFuture<Void> written(Reconciler each) {
		CompletableFuture<Void> written = new CompletableFuture<>();
		this.tasks.run(() -> each.awaitWritten(written));
		return written.applyToEither(each.failureAtEnd(), Function.identity());
	}

	/**
	 * Ends the registration and deletes the znodes of the instance. A
	 * {@link io.roster.discovery.DeregistrationMarker} tells callers that the instance
	 * left on purpose. Further calls change nothing, and return such a future, too.
	 * @return a future that completes when ZooKeeper has deleted the znodes. It fails
	 * with a {@link TimeoutException} if ZooKeeper does not answer within three seconds,
	 * and at once if ZooKeeper has been unreachable for three seconds already. The znodes
	 * are then deleted when the connection is back, or when the session expires
	 */
	public CompletableFuture<Void> deregister() {
		CompletableFuture<Void> answer = deregistered();
		if (!answer.isDone()) {
			close();
			Duration bound = currentTimeout();
			Runnable cancelTimeout = this.tasks.runAfter(bound,
					() -> answer.completeExceptionally(new TimeoutException("the ensemble has not confirmed within "
							+ bound + " that the instance of " + service() + " is deregistered")));
			CompletableFuture<Void> unused = answer.whenComplete((nothing, failure) -> cancelTimeout.run());
		}
		return answer;
	}

	/** How long a deregistration waits now. Zero after a long silence of ZooKeeper. */
	Duration currentTimeout() {
		boolean unreachable = this.reconcilers.get(0).isUnreachableFor(this.confirmationTimeout);
		return unreachable ? Duration.ZERO : this.confirmationTimeout;
	}

	/**
	 * Ends the registration, as {@link #deregister()} does, without a future.
	 */
	@Override
	public void close() {
		this.closing = true;
		this.tasks.runHereIfIdle(() -> this.reconcilers.forEach(Reconciler::close));
	}

}
