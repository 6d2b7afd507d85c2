package io.roster.benchmark;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;

/**
 * Makes calls at random times, whatever the answers do. The same seed gives the same
 * times. The time of a call begins when the call is due.
 */
final class PoissonLoad {

	/** A call that is still open so long after the end has failed. */
	static final Duration GRACE = Duration.ofSeconds(10);

	private static final ExecutorService THREADS = Executors.newCachedThreadPool();

	private PoissonLoad() {
	}

	/**
	 * Blocks for the time, and for {@link #GRACE} more at most.
	 * @param call takes the number of the call, and returns whether it succeeded
	 */
	static Result run(long seed, int perSecond, Duration time, IntPredicate call)
			throws InterruptedException, ExecutionException {
		Random random = new Random(seed);
		List<Call> calls = new ArrayList<>();
		long start = System.nanoTime();
		for (long at = gap(random, perSecond); at < time.toNanos(); at += gap(random, perSecond)) {
			long due = start + at;
			while (due - System.nanoTime() > 0) {
				LockSupport.parkNanos(due - System.nanoTime());
			}
			int number = calls.size();
			calls.add(new Call(due, THREADS.submit(() -> new End(call.test(number), System.nanoTime()))));
		}
		return await(calls, start + time.plus(GRACE).toNanos());
	}

	private static long gap(Random random, int perSecond) {
		return (long) (-Math.log(1 - random.nextDouble()) * 1e9 / perSecond);
	}

	private static Result await(List<Call> calls, long deadline) throws InterruptedException, ExecutionException {
		Samples times = new Samples();
		int failed = 0;
		int open = 0;
		for (Call call : calls) {
			try {
				End end = call.end().get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
				times.add(end.nanos() - call.due());
				failed += end.succeeded() ? 0 : 1;
			}
			catch (TimeoutException ex) {
				times.add(deadline - call.due());
				open++;
			}
		}
		return new Result(calls.size(), failed + open, open, times.millis(99), times.millis(100));
	}

	/**
	 * The times are milliseconds, of all calls.
	 *
	 * @param open how many of the failed calls have not ended
	 */
	record Result(int calls, int failed, int open, double p99, double slowest) {

		static Result parse(String line) {
			String[] words = line.split(" ", -1);
			return new Result(Integer.parseInt(words[0]), Integer.parseInt(words[1]), Integer.parseInt(words[2]),
					Double.parseDouble(words[3]), Double.parseDouble(words[4]));
		}

		String line() {
			return this.calls + " " + this.failed + " " + this.open + " " + this.p99 + " " + this.slowest;
		}

	}

	private record Call(long due, Future<End> end) {
	}

	private record End(boolean succeeded, long nanos) {
	}

}
