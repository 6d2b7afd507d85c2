package com.example.invoices;

import io.roster.testing.EmbeddedRoster;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest
@EmbeddedRoster
class CurrenciesTests {

	@Test
	void aSecondStartAddsNothing(@Autowired Currencies currencies, @Autowired JdbcTemplate database) {
		assertThat(database.queryForList("select code from currency")).hasSize(2);
		currencies.run();
		assertThat(database.queryForList("select code from currency")).hasSize(2);
	}

}
