package io.roster.locks.client;

import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Map;

import com.sun.management.ThreadMXBean;
import io.roster.locks.client.json.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class JsonTests {

	@Test
	void aShortTextMakesLittleGarbage() {
		ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
		sent("loads the classes");
		long before = threads.getCurrentThreadAllocatedBytes();
		for (int i = 0; i < 100; i++) {
			sent("owner");
		}
		assertThat((threads.getCurrentThreadAllocatedBytes() - before) / 100).isLessThan(5_000);
	}

	@Test
	void everyCharacterArrives() {
		StringBuilder all = new StringBuilder();
		for (int character = 0; character <= Character.MAX_VALUE; character++) {
			all.append((char) character);
		}
		assertThat(sent(all.toString())).isEqualTo(all.toString());
	}

	@ParameterizedTest
	@ValueSource(strings = { "<html>", "{\"a\":", "{} {}", "[1,]", "\"\\x\"", "{\"a\":1,}", "{a:1}", "{\"a\" 1}",
			"[1 2]", "[1}", "01", "+1", "-", "1.", ".5", "1e", "1e+-1", "NaN", "tru", "\"a", "\"\n\"", "\"\\u12\"",
			"\f1" })
	void rejectsOtherText(String text) {
		assertThatIllegalArgumentException().isThrownBy(() -> Json.read(text));
	}

	@Test
	void readsEveryKindOfValue() {
		assertThat(Json.read(" { \"a\" :\t[ true, false, null, 0, -1.5e-3, 2E+2, { }, [ ] ],\r\n\"b\": \"\" } "))
			.hasToString("{\"a\":[true,false,null,0,-1.5e-3,2E+2,{},[]],\"b\":\"\"}");
		assertThat(Json.read("\"\\\"\\\\\\/\\b\\f\\n\\r\\t\\u004A\"").text()).isEqualTo("\"\\/\b\f\n\r\tJ");
	}

	@Test
	void readsAThousandLevels() {
		String deepest = "[".repeat(1000) + "]".repeat(1000);
		assertThat(Json.read(deepest).elements()).hasSize(1);
		assertThatIllegalArgumentException().isThrownBy(() -> Json.read("[" + deepest + "]"));
	}

	@Test
	void rejectsEndlessNesting() {
		assertThatIllegalArgumentException().isThrownBy(() -> Json.read("[".repeat(100_000)));
	}

	@Test
	void aFieldOfAnotherTypeIsEmpty() {
		Json read = Json.read("{\"list\":[1],\"none\":null,\"token\":9223372036854775807,\"ms\":2.5}");
		assertThat(read.field("list").text()).isEmpty();
		assertThat(read.field("list").number()).isZero();
		assertThat(read.field("none").field("deeper").elements()).isEmpty();
		assertThat(read.field("token").text()).isEqualTo("9223372036854775807");
		assertThat(read.field("ms").number()).isEqualTo(2);
	}

	private static String sent(String owner) {
		byte[] bytes = Json.write(Map.of("owner", owner)).getBytes(StandardCharsets.UTF_8);
		return Json.read(new String(bytes, StandardCharsets.UTF_8)).field("owner").text();
	}

}
