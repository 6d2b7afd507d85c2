package io.roster.ensemble;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.apache.zookeeper.server.quorum.QuorumPeer.ZabState;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import static org.assertj.core.api.Assertions.assertThat;

@NullMarked
@Isolated("all members of the JVM share the logger")
class CatchUpWatchTests {

	private static final Duration LIMIT = Duration.ofSeconds(20);

	private final AtomicLong ticker = new AtomicLong();

	private final CatchUpWatch watch = new CatchUpWatch(2, LIMIT, this.ticker::get);

	private final ListAppender<ILoggingEvent> appender = new ListAppender<>();

	@BeforeEach
	void listen() {
		this.appender.start();
		Loggers.of(CatchUpWatch.class).addAppender(this.appender);
	}

	@AfterEach
	void stopListening() {
		Loggers.of(CatchUpWatch.class).detachAppender(this.appender);
	}

	@Test
	void aLeaderThatGivesUpNamesTheLimitOncePerOutage() {
		synchronize(true, LIMIT, ZabState.ELECTION);
		synchronize(true, LIMIT, ZabState.ELECTION);
		assertThat(messages()).singleElement()
			.asString()
			.contains("Member 2", "initLimit (20 s)", "roster.embedded.init-limit");

		synchronize(false, Duration.ZERO, ZabState.BROADCAST);
		synchronize(true, LIMIT, ZabState.ELECTION);
		assertThat(messages()).hasSize(2);
	}

	@Test
	void anEarlierFailureIsNotBlamedOnTheLimit() {
		synchronize(true, LIMIT.minusSeconds(1), ZabState.ELECTION);
		synchronize(true, LIMIT.minusSeconds(1), ZabState.ELECTION);
		assertThat(messages()).isEmpty();
	}

	@Test
	void aLeaderThatHasServedLogsNothing() {
		synchronize(true, LIMIT, ZabState.BROADCAST);
		this.watch.enter(ZabState.ELECTION, false);
		assertThat(messages()).isEmpty();
	}

	@Test
	void aFollowerLogsNothing() {
		synchronize(false, LIMIT, ZabState.ELECTION);
		assertThat(messages()).isEmpty();
	}

	private void synchronize(boolean leads, Duration duration, ZabState outcome) {
		this.watch.enter(ZabState.DISCOVERY, leads);
		this.watch.enter(ZabState.SYNCHRONIZATION, leads);
		this.ticker.addAndGet(duration.toNanos());
		this.watch.enter(outcome, leads && outcome == ZabState.BROADCAST);
	}

	private List<String> messages() {
		return this.appender.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
	}

}
