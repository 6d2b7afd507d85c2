package io.roster.registry.config.file;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.roster.http.problem.InvalidRequestException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/** In the texts, {@code ~} stands for the end of a line. */
class ConfigFileTests {

	@ParameterizedTest
	@CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
			`# prices~ride:~  price: 2.50~  open: on~  code: '010'` ; {={ride.price=2.5, ride.open=true, ride.code=010}}
			a:~- x~- y: 1~b: []~c:                                  ; {={a[0]=x, a[1].y=1, b=, c=}}
			a: |~  one~  two~b: >-~  one~  two                      ; {={a=one~two~, b=one two}}
			a: &d {x: 1}~b:~  <<: *d                                ; {={a.x=1, b.x=1}}
			---~a: [1, 2]~b: 1~---~a: [3]~---                       ; {={b=1, a[0]=3}}
			a: 1~---~spring.config.activate.on-profile: x, y~a: 2   ; {={a=1}, x={a=2}, y={a=2}}
			spring.config.activate.onProfile: [x]~a: 2~b: 2~---~a: 1; {={a=1}, x={b=2}}
			! note~a = 2.50~b=one\\~  two~c=\\u00e9€                ; {={a=2.50, b=onetwo, c=é€}}
			a[]=x,y~#---~spring.config.activate.on-profile=x~a=2    ; {={a[0]=x, a[1]=y}, x={a=2}}
			`# nothing`                                             ; {}
			""")
	void aFileMeansWhatSpringBootReads(String text, String expected) {
		for (String saved : new String[] { text.replace("~", "\n"), "\ufeff" + text.replace("~", "\r\n") }) {
			assertThat(ConfigFile.read(saved, null).profiles()).hasToString(expected.replace("~", "\n"));
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
			a: 1~a: 2                                          ; duplicate key a
			a:~\tb: 1                                          ; line 2
			a: 1~---~only text                                 ; line 3
			a: &a [*a]                                         ; refers to itself
			a: !!binary AAAA                                   ; not text
			a: !!java.io.File x                                ; line 1
			a=\\u12                                            ; Malformed
			a=C:\\\\users~# C:\\users~b=C:\\users              ; line 3
			spring.config.activate.on-profile: '!prod'         ; !prod
			spring.config.activate.on-cloud-platform: heroku   ; on-cloud-platform
			spring.profiles: dev                               ; on-profile
			""")
	void aFileThatCannotBeStoredIsRejectedWithItsCause(String text, String cause) {
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> ConfigFile.read(text.replace("~", "\n"), null))
			.withMessageContaining(cause);
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			m: {"[/a/**]": 1, "[/**]": 2}           ; 1
			m: {"[/login]": 1, "[/**]": 2}          ; 1
			m[b.*].x=1~m[a.*].x=2                   ; 1
			m: {b*: 1, a*: 2}                       ; 1
			m: {"[/a/**]": 1, "[/b/**]": 2}         ; 0
			m: {"[/**]": {b: 1, a: 2}}              ; 0
			mm.a*=1~m.a*=1~b=1~a=1                  ; 0
			m: {a_b: 1, EUR: 1}~---~m: {ab: 2, eur: 2}; 2
			a: [1, 2]~b: 1~---~a: [3]~b: 2          ; 0
			""")
	void reorderedPatternsAndDroppedSpellingsGetWarnings(String text, int count) {
		assertThat(ConfigFile.read(text.replace("~", "\n"), null).warnings("shop")).hasSize(count);
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			a:~  b: 1~  c: d: e               ; 3
			a: 1~---~only text                ; 3
			a: 1~b: !!binary AAAA             ; 2
			a=1~b=C:\\users                   ; 2
			a=1~~spring.profiles=dev          ; 3
			a: &a [*a]                        ;
			""")
	void anErrorHasItsLine(String text, Integer line) {
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> ConfigFile.read(text.replace("~", "\n"), null))
			.extracting(InvalidRequestException::line)
			.isEqualTo(line);
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			ride.price: 400~ride:~  price: 2  ; Lines 1 and 3 both set ride.price.
			x: 1~a: {b: 1}~y: 1~a: {c: 1}     ; Lines 2 and 4 both set a.
			a[1].b: 1~a:~- x~- b: 2           ; Lines 1 and 4 both set a[1].b.
			""")
	void aDuplicateInYamlIsFoundWithBothLines(String text, String message) {
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> YamlDuplicates.reject(text.replace("~", "\n")))
			.withMessageStartingWith(message);
	}

	@ParameterizedTest
	@ValueSource(strings = { "a: 1~---~a: 2", "a.b: 1~a: {b: 1}", "a: &d {x: 1}~b:~  <<: *d~  x: 2", "a: &a [*a]",
			"m: {max-wait: 1, maxWait: 2}", "a: [{b: 1}, {b: 2}]", "a: |~  b: 1~  b: 2", "a: b: c" })
	void overridesAndOtherSpellingsAreNoDuplicates(String text) {
		assertThatNoException().isThrownBy(() -> YamlDuplicates.reject(text.replace("~", "\n")));
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
			ride.price=400~b=1~ride.\\u0070rice : 2 ; Lines 1 and 3 both set ride.price.
			a=1~a=1~~# note~  a=                    ; Lines 1 and 5 both set a.
			x=1~a=one\\~  two~a=one\\~  three       ; Lines 2 and 4 both set a.
			a=C:\\\\~a=D:                           ; Lines 1 and 2 both set a.
			`# note\\~a=1~a=2`                      ; Lines 2 and 3 both set a.
			a=1~#---~a=2~a=3                        ; Lines 3 and 4 both set a.
			a=1~server:~  port: 80                  ; Line 2 is YAML
			a=1~  redis:~    host: cache            ; Line 2 is YAML
			a=1~b=2~  host: cache~  port: 1         ; Line 3 is YAML
			a=1~sql: |~  x=1                        ; Line 2 is YAML
			a=1~text: one~  two                     ; Line 2 is YAML
			a=1~hosts: # two~- x~- y                ; Line 2 is YAML
			a=1~b:~---~c: 1                         ; Line 3 is YAML
			""")
	void aMistakeInPropertiesIsFoundWithItsLine(String text, String reason) {
		for (String saved : new String[] { text.replace("~", "\n"), "\ufeff" + text.replace("~", "\r\n") }) {
			assertThat(PropertiesMistakes.find(saved).orElseThrow().reason()).startsWith(reason);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "a=1~a = 1", "a=1~#---~a=2~!---~a=3", "a=x\\~  a=y~# a=z~! a=z", "max-wait=1~maxWait=2",
			"  a=1~  b: 2~  c: |~  d:~  e=x\\~    f: y", "a=1~b: 2~  c=3", "a=1~  url:x~- = 1", "a=\\u12", "a=\\", "" })
	void overridesAndOtherStylesOfPropertiesAreNoMistakes(String text) {
		assertThat(PropertiesMistakes.find(text.replace("~", "\n"))).isEmpty();
	}

	static Stream<String> smallTextsThatMeanALot() {
		String longName = "n".repeat(900);
		return Stream.of("text: &text " + "x".repeat(60_000) + "\n" + lines(5000, "k%d: *text\n"),
				"spring.config.activate.on-profile: " + lines(500, "p%d,") + "\n" + lines(1000, "k%d: 1\n"),
				"a: " + ("{" + longName + ": ").repeat(20) + "[" + "1,".repeat(20_000) + "]" + "}".repeat(20),
				"a: &a [" + (longName + ",").repeat(100) + "]\n? *a\n: [" + "1,".repeat(1000) + "]",
				lines(100_000, "k%d=1\n"), longName + "[]=" + "1,".repeat(20_000), "a" + "[0]".repeat(20_000) + "=1");
	}

	@ParameterizedTest(name = "{index}")
	@MethodSource("smallTextsThatMeanALot")
	void aFileThatExpandsTooFarIsRejected(String text) {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> ConfigFile.read(text, null))
			.withMessageStartingWith("There are too many values");
	}

	@Test
	void otherProfilesAreNamedButHaveNoValues() {
		Map<String, String> texts = Map.of("a.yml", """
				size: 1
				---
				spring.config.activate.on-profile: dev, test
				size: 2
				---
				spring.config.activate.on-profile: prod
				size: 3
				""", "a-us.yml", "broken: [");
		ConfigFile values = new RepositoryFiles("a", texts, "test"::equals, new Expansion()).values();
		assertThat(values.profiles()).isEqualTo(Map.of("", Map.of("size", "1"), "test", Map.of("size", "2")));
		assertThat(values.foundProfiles()).containsExactly("dev", "prod", "test", "us");
		assertThat(values.problems()).isEmpty();
	}

	@Test
	void theFilesOfAnApplicationShareTheLimit() {
		String text = "text: &text " + "x".repeat(60_000) + "\n" + lines(40, "k%d: *text\n");
		assertThat(ConfigFile.read(text, null).valuesOf("")).hasSize(41);
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> new RepositoryFiles("a", Map.of("a.yml", text, "a-dev.yml", text), (profile) -> true,
					new Expansion()))
			.withMessageContaining("4 MB");
	}

	@Test
	void manyDocumentsAreMerged() {
		assertThat(ConfigFile.read(lines(10_000, "k%d=1\n#---\n") + "k7=2", null).valuesOf("")).hasSize(10_000)
			.containsEntry("k7", "2");
	}

	private static String lines(int count, String format) {
		return IntStream.range(0, count).mapToObj(format::formatted).collect(Collectors.joining());
	}

	@Test
	void aliasesCannotFillTheMemory() {
		String text = IntStream.range(0, 40)
			.mapToObj((i) -> "a%d: &a%d [*a%d, *a%d]\n".formatted(i + 1, i + 1, i, i))
			.collect(Collectors.joining("", "a0: &a0 [x]\n", ""));
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> ConfigFile.read(text, null))
			.withMessageContaining("too many values");
	}

}
