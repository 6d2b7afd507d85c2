package io.roster.http.access;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

@Isolated("a context that starts resets the log")
class CredentialsMaskTests {

	@Test
	void neitherAKeyNorAPieceOfItIsLogged() {
		String key = TestKey.make("billing", "client").value();
		Logger tomcat = (Logger) LoggerFactory.getLogger("org.apache.coyote.Example");
		ListAppender<ILoggingEvent> log = new ListAppender<>();
		log.start();
		tomcat.addAppender(log);
		tomcat.setAdditive(false);
		tomcat.setLevel(Level.TRACE);
		try (CredentialsMask unused = new CredentialsMask()) {
			tomcat.trace("Received [{}]", key.substring(3));
			tomcat.debug("Authorization: Bearer {}", key);
			tomcat.info("A header is malformed", new IllegalArgumentException("X-Consul-Token : " + key));
		}
		assertThat(log.list).hasSize(2).allSatisfy((line) -> {
			assertThat(line.getFormattedMessage()).contains("<hidden>").doesNotContain(key.substring(3));
			assertThat(line.getThrowableProxy()).isNull();
		});
	}

}
