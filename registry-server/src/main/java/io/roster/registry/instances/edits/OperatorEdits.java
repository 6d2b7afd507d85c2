package io.roster.registry.instances.edits;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import io.roster.coordination.Coordination;
import io.roster.coordination.thread.Tasks;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceEdit;
import io.roster.discovery.InstanceEditor;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.InstanceTooLargeException;
import io.roster.discovery.directory.Directory;
import io.roster.http.problem.InvalidRequestException;
import io.roster.http.problem.ProblemException;
import io.roster.registry.instances.model.InstanceView;
import io.roster.registry.instances.model.StatusSetting;
import io.roster.registry.instances.registration.AbsentInstance;
import io.roster.registry.instances.registration.ClientStates;
import io.roster.registry.instances.registration.ClientStates.ClientState;
import io.roster.registry.instances.registration.Registrations;
import io.roster.registry.shared.changes.Author;
import io.roster.registry.shared.changes.ChangeLog;
import io.roster.registry.shared.changes.ChangeLogEntry;
import io.roster.registry.shared.changes.HostChangeId;
import io.roster.registry.shared.problem.Problem;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;

import org.springframework.stereotype.Component;

/**
 * Writes an operator's change of an instance, together with its entry in the change log.
 */
@Component
@RequiredArgsConstructor
public class OperatorEdits {

	private final Directory directory;

	private final Coordination coordination;

	private final ClientStates clientStates;

	private final Registrations registrations;

	private final ChangeLog changeLog;

	/**
	 * Sets the status of one instance of a host, and records who did so.
	 * @param instance an instance from the directory
	 * @param status the new status. {@code UP} removes the operator's status
	 * @param author the operator
	 * @param id the change of the host
	 * @return a future with the changed instance, which completes once this replica sees
	 * the change. It fails with a {@link ProblemException} if the instance is gone or has
	 * a format without a status
	 */
	public CompletableFuture<Instance> setStatus(Instance instance, InstanceStatus status, Author author,
			HostChangeId id) {
		InstanceEdit edit = new InstanceEdit(status, StatusSetting.entries(status, author, Instant.now()));
		Op changeLogEntry = this.changeLog.toOperation(toEntry(instance, edit, author), id);
		return withProblems(instance, write(instance, edit, changeLogEntry));
	}

	/**
	 * Removes the status of an absent instance of a host, and records who did so.
	 * @param instance the instance
	 * @param author the operator
	 * @param id the change of the host
	 * @return a future that completes once this replica sees the change. It fails with a
	 * {@link ProblemException} if the instance has returned
	 */
	public CompletableFuture<Void> removeStatus(AbsentInstance instance, Author author, HostChangeId id) {
		String registrationId = instance.registrationId();
		ChangeLogEntry entry = ChangeLogEntry.ofInstance(instance.recordPath(), instance.name(),
				InstanceStatus.UP.name(), instance.address() + ":" + instance.port(), registrationId, author);
		return this.registrations.removeRetainedStatus(registrationId, this.changeLog.toOperation(entry, id));
	}

	/**
	 * Checks that the znode of an instance can store a status, without changing it.
	 * @param instance an instance from the directory
	 * @return a future that fails as that of {@link #setStatus} would
	 */
	public CompletableFuture<?> checkEditable(Instance instance) {
		InstanceEdit edit = new InstanceEdit(InstanceStatus.DRAINING, Map.of());
		return withProblems(instance, new InstanceEditor(this.coordination).preview(instance, edit));
	}

	/**
	 * Returns whether an instance is not {@code UP} because somebody has set its status,
	 * here or over the API of another registry.
	 * @param instance an instance from the directory
	 * @return {@code false} if the status is the instance's own, or that of a health
	 * check
	 */
	public boolean hasOperatorStatus(Instance instance) {
		ClientState state = this.clientStates.state(instance);
		boolean isOverridden = state != null && state.override() != null && state.override() != InstanceStatus.UP;
		return isOverridden || StatusSetting.of(instance) != null;
	}

	/** Applies any edit, with the result of {@link #setStatus}. */
	CompletableFuture<Instance> edit(Instance instance, InstanceEdit edit, Author author) {
		Op changeLogEntry = this.changeLog.toOperation(toEntry(instance, edit, author));
		return withProblems(instance, write(instance, edit, changeLogEntry));
	}

	private static ChangeLogEntry toEntry(Instance instance, InstanceEdit edit, Author author) {
		String endpoint = (instance.address() != null) ? instance.address() + ":" + instance.port() : null;
		String status = (edit.status() != null) ? edit.status().name() : null;
		return ChangeLogEntry.ofInstance(instance.path(), instance.name(), status, endpoint,
				InstanceView.registrationOf(instance), author);
	}

	/**
	 * If a client of another protocol or a health check can overwrite the instance znode,
	 * the edit must also be stored in the registration record.
	 */
	private CompletableFuture<Instance> write(Instance instance, InstanceEdit edit, Op changeLogEntry) {
		if (this.clientStates.keepsOperatorEdits(instance)) {
			return this.registrations.edit(instance, edit.status(), edit.metadata(), List.of(changeLogEntry));
		}
		return new InstanceEditor(this.coordination).edit(instance, edit, List.of(changeLogEntry))
			.thenCompose((edited) -> this.directory.caughtUp().thenApply((done) -> edited));
	}

	private static <T> CompletableFuture<T> withProblems(Instance instance, CompletableFuture<T> task) {
		return Tasks.withTimeout(task).exceptionally((failure) -> {
			throw toProblem(instance, failure);
		});
	}

	private static RuntimeException toProblem(Instance instance, Throwable cause) {
		boolean isInstanceDeleted = cause instanceof KeeperException.NoNodeException missing
				&& instance.path().equals(missing.getPath());
		if (cause instanceof ProblemException || isInstanceDeleted) {
			return noSuchInstance(instance.name(), instance.id());
		}
		if (cause instanceof InstanceTooLargeException) {
			return new InvalidRequestException("metadata", "Invalid value: " + cause.getMessage() + ".");
		}
		if (cause instanceof IllegalArgumentException) {
			return Problem.FOREIGN_INSTANCE
				.exception("Instance '%s' cannot be changed here: %s.".formatted(instance.id(), cause.getMessage()));
		}
		return new CompletionException(cause);
	}

	static ProblemException noSuchInstance(String name, String id) {
		return Problem.NO_SUCH_INSTANCE.exception("Service '%s' has no instance '%s'.".formatted(name, id));
	}

}
