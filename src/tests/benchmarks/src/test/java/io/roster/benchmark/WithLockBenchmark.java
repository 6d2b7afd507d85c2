package io.roster.benchmark;

import java.net.URI;
import java.time.Duration;
import java.util.Locale;

import io.roster.locks.client.LockClient;
import io.roster.locks.spring.WithLock;
import io.roster.locks.spring.WithLockAutoConfiguration;

import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/**
 * Calls an empty {@code @WithLock} method, and takes the same lock with the same
 * {@code LockClient}. The two alternate call by call, so a slow moment affects both.
 */
final class WithLockBenchmark {

	private static final String LOCK = "order-";

	private static final Duration WARM_UP = Duration.ofSeconds(12);

	private static final Duration TIME = Duration.ofSeconds(5);

	private WithLockBenchmark() {
	}

	static void run(String url, Report report) throws InterruptedException {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			context.registerBean(LockClient.class, () -> LockClient.builder().url(URI.create(url)).build());
			context.register(WithLockAutoConfiguration.class, Orders.class);
			context.refresh();
			Orders orders = context.getBean(Orders.class);
			LockClient client = context.getBean(LockClient.class);
			measure(orders, client, WARM_UP);
			Times times = measure(orders, client, TIME);
			report.row("a locked method without a transaction", "`@WithLock` " + times.annotated(),
					"`LockClient` " + times.direct(), String.format(Locale.ROOT, "%.2f times the time",
							times.annotated().median() / times.direct().median()));
		}
	}

	private static Times measure(Orders orders, LockClient client, Duration time) throws InterruptedException {
		Times times = new Times(new Samples(), new Samples());
		long end = System.nanoTime() + time.toNanos();
		for (long start = System.nanoTime(); start - end < 0; start = System.nanoTime()) {
			orders.ship(1);
			long middle = System.nanoTime();
			client.acquire(LOCK + 1).close();
			times.direct().add(System.nanoTime() - middle);
			times.annotated().add(middle - start);
		}
		return times;
	}

	private record Times(Samples annotated, Samples direct) {
	}

	static class Orders {

		@WithLock(LOCK + "#{#id}")
		public void ship(long id) {
			// Only the lock is measured.
		}

	}

}
