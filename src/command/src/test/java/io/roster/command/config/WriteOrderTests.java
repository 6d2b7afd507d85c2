package io.roster.command.config;

import java.util.List;
import java.util.stream.Collectors;

import com.grack.nanojson.JsonArray;
import com.grack.nanojson.JsonObject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class WriteOrderTests {

	/** A change has the form {@code key:before:after}. */
	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			a:1:2 b:1:        ; c::1 d:1:             ; application a b, pay c d
			a:live:           ; a::live b:1:          ; pay a b, application a
			a::live           ; a:live: b::1          ; application a, pay a b
			a:live:sandbox    ; a::live               ; pay a, application a
			a:live:           ; a:hidden:live         ; pay a, application a
			maxWait:1:        ; max-wait::2           ; pay max-wait, application maxWait
			m[k]:1:           ; m.k::1                ; pay m.k, application m[k]
			a:1: b::2         ; a::1 b:2: c::3        ; pay a, application a b, pay b c
			a:1: b::2         ; a::1 c::${b}          ; pay a, application a b, pay c
			a:1:2 b::2        ; a:3:4 b:2:            ; application a b, pay a b
			l[0]:1: b::2      ; l[0]:2:1 l[1]:3: b:2: ; pay l[0] l[1], application l[0] b, pay b
			""")
	void aMovedValueIsWrittenBeforeItLeavesItsOldPlace(String shared, String own, String expected) {
		WriteOrder order = new WriteOrder(List.of(diff("application", shared), diff("pay", own)));
		assertThat(order.steps()).map(WriteOrderTests::describe).containsExactly(expected.split(", "));
	}

	private static String describe(WriteOrder.Step step) {
		return step.diff().application() + " "
				+ step.edits().stream().map(ConfigEdit::key).collect(Collectors.joining(" "));
	}

	private static ConfigDiff diff(String application, String changes) {
		JsonArray lines = new JsonArray();
		for (String change : changes.split(" ")) {
			String[] parts = change.split(":", -1);
			JsonObject line = new JsonObject();
			line.put("key", parts[0]);
			line.put("before", parts[1].isEmpty() ? null : parts[1]);
			line.put("value", parts[2].isEmpty() ? null : parts[2]);
			lines.add(line);
		}
		JsonObject json = new JsonObject();
		json.put("changes", lines);
		return new ConfigDiff(application, json);
	}

}
