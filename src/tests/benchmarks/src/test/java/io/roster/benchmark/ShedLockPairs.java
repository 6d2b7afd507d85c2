package io.roster.benchmark;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

import com.zaxxer.hikari.HikariDataSource;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Threads of one application that take ShedLock's locks in PostgreSQL, with the
 * database's clock and HikariCP's default pool of ten connections. These locks have no
 * fencing token, and are not renewed.
 * <p>
 * ShedLock cannot wait for a lock, so it is left out of the loads in which clients share
 * one. With retries, such a load would measure the pause that the benchmark has chosen.
 */
final class ShedLockPairs {

	private static final Duration TTL = Duration.ofSeconds(30);

	private final LockProvider provider;

	/** Connects, and creates ShedLock's table. */
	ShedLockPairs(String url) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url);
		JdbcTemplate jdbc = new JdbcTemplate(pool);
		jdbc.execute("""
				CREATE TABLE shedlock (name VARCHAR(64) PRIMARY KEY, lock_until TIMESTAMP NOT NULL,
				locked_at TIMESTAMP NOT NULL, locked_by VARCHAR(255) NOT NULL)""");
		this.provider = new JdbcTemplateLockProvider(
				JdbcTemplateLockProvider.Configuration.builder().withJdbcTemplate(jdbc).usingDbTime().build());
	}

	LockLoad.Pair pair(String lock) {
		return new LockLoad.Pair() {

			private @Nullable SimpleLock held;

			@Override
			public void acquire() {
				LockConfiguration request = new LockConfiguration(Instant.now(), lock, TTL, Duration.ZERO);
				this.held = ShedLockPairs.this.provider.lock(request)
					.orElseThrow(() -> new IllegalStateException("ShedLock has refused the free lock " + lock));
			}

			@Override
			public void release() {
				Objects.requireNonNull(this.held).unlock();
			}

			@Override
			public void close() {
				// All threads share the pool.
			}

		};
	}

}
