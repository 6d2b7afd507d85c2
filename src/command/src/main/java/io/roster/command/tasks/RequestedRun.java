package io.roster.command.tasks;

import java.net.HttpURLConnection;
import java.time.Duration;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;

/**
 * Requests one run of a task, and follows that run until it has a result.
 */
final class RequestedRun {

	/** The server waits for up to 30 seconds for an instance to accept the request. */
	private static final int REQUEST_TIMEOUT_MS = 60_000;

	private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

	private final Api api;

	private final Terminal terminal;

	private final RecordedTask task;

	private final Duration patience;

	private volatile boolean isAccepted;

	/**
	 * @param patience how long to wait while no current response shows the run
	 */
	RequestedRun(Api api, Terminal terminal, RecordedTask task, Duration patience) {
		this.api = api;
		this.terminal = terminal;
		this.task = task;
		this.patience = patience;
	}

	/**
	 * Sends the request once, and blocks until the run has ended.
	 * @throws Failure if no instance accepts the request, or if the result is unknown
	 */
	ListedRun execute(@Nullable String reason) {
		Thread notice = new Thread(() -> this.terminal.printError(describeInterruption()));
		Runtime.getRuntime().addShutdownHook(notice);
		try {
			JsonObject accepted = request(reason);
			this.isAccepted = true;
			this.terminal.print(Terminal.escape("%s has accepted the request."
				.formatted(ListedRun.processOf(accepted.getString("owner", "An instance")))));
			return awaitResult(accepted.getString("run"));
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
			throw new Failure(Failure.UNAVAILABLE, describeInterruption());
		}
		finally {
			remove(notice);
		}
	}

	private static void remove(Thread shutdownHook) {
		try {
			Runtime.getRuntime().removeShutdownHook(shutdownHook);
		}
		catch (IllegalStateException _) {
			// The hook is already running.
		}
	}

	private String describeInterruption() {
		String state = this.isAccepted ? "the run continues"
				: "an instance may still accept the request and run the task";
		return "no longer waiting, but %s. %s".formatted(state, hint());
	}

	private String hint() {
		return "See: roster tasks " + this.task.id();
	}

	private JsonObject request(@Nullable String reason) {
		this.terminal.print(Terminal.escape("Waiting for an instance to start %s.".formatted(this.task.title())));
		String path = Api.withReason(this.task.path() + "/runs", reason);
		Api.Response response = this.api.transfer("POST", path, (connection) -> {
			connection.setReadTimeout(REQUEST_TIMEOUT_MS);
			return Api.exchange(connection, null);
		});
		try {
			return response.requireSuccess();
		}
		catch (Failure ex) {
			if (ex.exitCode() != Failure.UNAVAILABLE) {
				throw ex;
			}
			throw new Failure(Failure.UNAVAILABLE,
					"whether the task runs is not known: %s. %s".formatted(withoutPeriod(ex), hint()));
		}
	}

	private ListedRun awaitResult(String id) throws InterruptedException {
		long lastSeen = System.nanoTime();
		while (true) {
			try {
				ListedRun run = read(id);
				if (!run.isRunning()) {
					return run;
				}
				lastSeen = System.nanoTime();
			}
			catch (Failure ex) {
				boolean hasPatience = Duration.ofNanos(System.nanoTime() - lastSeen).compareTo(this.patience) < 0;
				if (ex.exitCode() != Failure.UNAVAILABLE || !hasPatience) {
					throw new Failure(Failure.UNAVAILABLE,
							"the result of the run %s is not known: %s. %s".formatted(id, withoutPeriod(ex), hint()));
				}
			}
			Thread.sleep(POLL_INTERVAL);
		}
	}

	private ListedRun read(String id) {
		Api.Response response = this.api.read(this.task.path());
		if (response.status() == HttpURLConnection.HTTP_NOT_FOUND) {
			// A replica that has just started may not know a task without runs yet.
			throw notListed();
		}
		RecordedTask current = new RecordedTask(response.requireCurrent(), response.serverTime());
		return current.runs()
			.stream()
			.filter((run) -> run.id().equals(id))
			.findFirst()
			.orElseThrow(RequestedRun::notListed);
	}

	private static Failure notListed() {
		return new Failure(Failure.UNAVAILABLE,
				"it is not listed. It may still be waiting for its lock, or its process may have died");
	}

	private static String withoutPeriod(Failure failure) {
		return String.valueOf(failure.getMessage()).replaceFirst("\\.$", "");
	}

}
