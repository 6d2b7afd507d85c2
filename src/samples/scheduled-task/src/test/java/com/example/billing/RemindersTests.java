package com.example.billing;

import io.roster.testing.EmbeddedRoster;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

@SpringBootTest
@EmbeddedRoster
class RemindersTests {

	@Test
	void areSentUnderTheirLock(@Autowired Reminders reminders) {
		reminders.send();
		assertThat(reminders.runs()).isOne();
	}

	@Test
	void areNotSentWithoutTheirLock() {
		assertThatIllegalStateException().isThrownBy(new Reminders()::send);
	}

}
