package io.roster.registry.ensemble.backup;

import java.nio.file.Path;
import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A clock that is behind does not cover the tokens that no backup knows. */
class WrongClockTests {

	private static final Duration DAY = Duration.ofDays(1);

	@TempDir
	private Path folder;

	@Test
	void aRaiseFailsUntilTheClockHasReachedThoseOfTheBackupAndOfZooKeeper() throws Exception {
		try (Site site = new Site(this.folder)) {
			site.takeNumber();
			Path backup = site.backUp();
			site.loseVolume(null);
			site.pass(DAY.negated());
			assertThat(site.restore(backup, true).tokensRaised()).isFalse();
			assertThatThrownBy(site::raiseTokens).hasMessageContaining("clock");
			assertThat(site.restore(backup, false).reasons().get("/locks")).contains("clock");
			assertThat(site.takeNumber()).as("the data is back").isPositive();
			site.pass(DAY.multipliedBy(2));
			assertThat(site.restore(backup, false).tokensRaised()).isTrue();
		}
	}

	@Test
	void aRaiseFailsBeforeTheDateOfAnEarlierRaise() throws Exception {
		try (Site site = new Site(this.folder)) {
			site.pass(DAY.multipliedBy(2));
			site.raiseTokens();
			site.raiseTokens();
			site.pass(DAY.negated());
			assertThatThrownBy(site::raiseTokens).hasMessageContaining("clock");
		}
	}

}
