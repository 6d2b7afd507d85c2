package io.roster.ensemble;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

@Isolated("reads the log of the whole JVM")
class SharedJvmTests {

	@Test
	void aMemberStartsWithoutAWarningAboutItsConnectionLimit() {
		List<ILoggingEvent> events = new CopyOnWriteArrayList<>();
		ListAppender<ILoggingEvent> appender = new ListAppender<>();
		appender.list = events;
		appender.start();
		Logger logger = (Logger) LoggerFactory.getLogger(ServerCnxnFactory.class);
		Level before = logger.getLevel();
		logger.setLevel(Level.INFO);
		logger.addAppender(appender);
		try {
			LocalEnsemble.start(1).close();
		}
		finally {
			logger.detachAppender(appender);
			logger.setLevel(before);
		}
		assertThat(events).filteredOn((event) -> event.getFormattedMessage().contains("maxCnxns"))
			.extracting(ILoggingEvent::getLevel)
			.containsOnly(Level.INFO);
	}

}
