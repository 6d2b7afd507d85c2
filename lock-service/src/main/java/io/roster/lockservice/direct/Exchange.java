package io.roster.lockservice.direct;

import java.time.Duration;
import java.util.concurrent.Executor;

import org.springframework.http.HttpHeaders;

/**
 * A direct call until it has its answer. Other threads reach the thread of the direct
 * calls by {@link #execute}. All other methods are for that thread.
 */
public interface Exchange extends Executor {

	/**
	 * Watches the client, once a second.
	 * @param action runs if the client has closed the connection, perhaps several times
	 * @return ends the watch; for any thread
	 */
	Runnable onClientLeft(Runnable action);

	/**
	 * Limits the time of the call, to about a second.
	 * @param longest the time from now
	 * @param action runs if there is no answer by then, perhaps several times
	 */
	void onTimeout(Duration longest, Runnable action);

	/**
	 * Sends the answer, also if the client has gone. Call it exactly once.
	 * @param status its status
	 * @param headers its headers besides those of the filters, the date and the length
	 * @param body its body
	 */
	void answer(int status, HttpHeaders headers, byte[] body);

}
