package io.roster.registry.shared.secrets;

import java.time.Duration;

import io.roster.registry.shared.changes.ChangeLogEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeout;

class SecretRuleTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					spring.datasource.password | hunter2                                  | ******
					API_KEYS[0]                | hunter2                                  | ******
					mail.pass                  | hunter2                                  | ******
					passwords.ann              | hunter2                                  | ******
					headers.Authorization      | Bearer hunter2                           | ******
					db.password                | ${DB:hunter2}                            | ******
					db.password                | ${hunter2                                | ******
					login                      | ${DB_PASSWORD:hunter2}                   | ${DB_PASSWORD:******}
					login                      | ${A:${db.secret:hunter2}} ${B:b}         | ${A:${db.secret:******}} ${B:b}
					url                        | amqp://ann:hunter2@mq:5672/a             | amqp://ann:******@mq:5672/a
					url                        | amqp://ann@corp:12;h@u/n@mq              | amqp://ann@corp:******@mq
					url                        | ${URL:redis://:hunter2@cache}            | ${URL:redis://:******@cache}
					url                        | redis://hunter2@cache                    | redis://******@cache
					url                        | https://hunter2hunter2hunter2@git/a      | https://******@git/a
					url                        | http://a:80/e,http://u:p@b,http://u:q@c  | http://a:80/e,http://u:******@b,http://u:******@c
					url                        | jdbc:mysql://db:1/a?password=h@;2&ssl=on | jdbc:mysql://db:1/a?password=******&ssl=on
					url                        | jdbc:sqlserver://db:1;password={h;@};a=b | jdbc:sqlserver://db:1;password=******;a=b
					url                        | jdbc:oracle:thin:ann/hunter2@db:1521/a   | jdbc:oracle:thin:ann/******@db:1521/a
					sasl.jaas.config           | Plain required password="h\\"2" a="b";   | Plain required password="******" a="b";
					json                       | {"password": "hunter2", "a": 1}          | {"password": "******", "a": 1}
					tls                        | -----BEGIN A KEY-----h2-----END A KEY----- | -----BEGIN A KEY-----******-----END A KEY-----
					data                       | password: hunter2                        | password: ******
					""")
	void masksASecret(String key, String value, String masked) {
		assertThat(SecretRule.mask(key, value)).isEqualTo(masked);
		assertThat(SecretRule.standsFor(key, masked, value)).isTrue();
		assertThat(SecretRule.carriesMask(masked, (text) -> SecretRule.mask(key, text))).isTrue();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			token-timeout           | 30s
			max-tokens              | 100
			cache.bypass            | all
			logging.level.app.token | debug
			cors.allow-credentials  | true
			ssl.private-key         | classpath:key.pem
			db.password             | ``
			db.password             | {cipher}682bc583
			db.password             | ${DB_PASSWORD}
			db.password             | ${A:${B:}}
			url                     | amqp://${USER:ann}:${PASSWORD}@mq
			url                     | jdbc:mysql://db/a?password=${PASSWORD}&ssl=on
			url                     | http://shop:8080/find?mail=ann@example.com
			url                     | jdbc:sqlserver://db:1433;user=ann@corp
			url                     | ssh://git@example.com:22/a
			url                     | http://token:8080
			port                    | ${PORT:8080}
			prompt                  | Enter your password: it has 8 letters
			log.replacement         | ******
			""")
	void leavesAnOrdinaryValue(String key, String value) {
		assertThat(SecretRule.mask(key, value)).isEqualTo(value);
		assertThat(SecretRule.carriesMask(value, (text) -> SecretRule.mask(key, text))).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "*******", "********", "%replace(%msg){'password=.*','password=********'}" })
	void aLongerRowOfAsterisksIsNoMask(String value) {
		assertThat(SecretRule.carriesMask(value, (text) -> SecretRule.mask("masking.password", text))).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "amqp://ann:%s@mq/a", "https://%s@git/a", "http://db/a?password=%s&a=b", "${PASSWORD:%s}",
			"{\"secret\":\"%s\"}" })
	void aTruncatedValueShowsNoPartOfASecret(String format) {
		for (int padding = 0; padding <= 100; padding++) {
			String value = " ".repeat(padding) + format.formatted("Z".repeat(24)) + " ".repeat(100);
			String masked = SecretRule.maskTruncated("url", requireNonNull(ChangeLogEntry.truncate(value)));
			assertThat(masked).doesNotContain("Z");
			assertThat(masked.contains(SecretRule.MASK)).isEqualTo(masked.endsWith(SecretRule.MASK + "…"));
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "a", "://", "://a:", "://${", "${", "${password:", "a=", " ", "password=\"", "-a: ",
			".passwords[", ":oracle:a:" })
	@Tag("slow")
	void masksALargeValueInLinearTime(String part) {
		String value = "x://a" + part.repeat(300_000 / part.length()) + "=1";
		assertThat(assertTimeout(Duration.ofSeconds(20), () -> SecretRule.mask("data", value))).startsWith("x://");
	}

}
