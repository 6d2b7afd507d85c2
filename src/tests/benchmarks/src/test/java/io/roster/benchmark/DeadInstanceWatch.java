package io.roster.benchmark;

import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

import io.roster.acceptance.Http;

/**
 * Makes applications call services again and again, in a process of its own. Each service
 * has two instances, whose answers differ. It says when an application has called both,
 * and after the death of one, when that one was called for the last time.
 */
final class DeadInstanceWatch {

	static final String CALLED = "called ";

	static final String LAST = "last ";

	private static final Duration PAUSE = Duration.ofMillis(500);

	/** The load balancer takes the two in turn. */
	private static final int ENOUGH = 8;

	private static final int OK = 200;

	private final URI call;

	private final Set<String> answers = new HashSet<>();

	private long failed;

	private int inARow = ENOUGH;

	private DeadInstanceWatch(URI call) {
		this.call = call;
	}

	/**
	 * Watches until the input ends.
	 * @param args the URLs at which applications call a service
	 */
	public static void main(String[] args) {
		ScheduledExecutorService threads = Executors.newScheduledThreadPool(args.length);
		for (String each : args) {
			DeadInstanceWatch watch = new DeadInstanceWatch(URI.create(each));
			ScheduledFuture<?> unused = threads.scheduleWithFixedDelay(watch::call, 0, PAUSE.toMillis(),
					TimeUnit.MILLISECONDS);
		}
		ChildProcess.endWithInput();
	}

	private void call() {
		Http.Answer answer = Http.get(this.call);
		if (!answer.is(OK)) {
			this.failed = System.nanoTime();
			this.inARow = 0;
		}
		else if (this.answers.size() < 2) {
			if (this.answers.add(answer.body()) && this.answers.size() == 2) {
				this.inARow = ENOUGH;
				ChildProcess.say(CALLED + this.call);
			}
		}
		else if (++this.inARow == ENOUGH) {
			long ago = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - this.failed);
			ChildProcess.say(LAST + this.call + " " + ago);
		}
	}

}
