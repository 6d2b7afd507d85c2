package io.roster.command.config;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import io.roster.command.StubServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The question of {@code config undo} if Java is started directly. The program
 * {@code script} of util-linux provides the terminal.
 */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class UndoWithoutScriptTests {

	@RegisterExtension
	final StubServer server = new StubServer();

	@ParameterizedTest
	@CsvSource({ "'', true", "</dev/null, false" })
	void onlyAPersonAtATerminalIsAsked(String redirection, boolean asks, @TempDir Path folder) throws Exception {
		this.server.answer("GET /config/shop/history/undo", """
				{'application':'shop','step':{'version':'7','at':'2020-01-15T04:00:00Z','by':'ann'},
				'stored':1,'deletesMost':true,'changes':[{'key':'price','before':'4'}]}""");
		this.server.answer("GET /config/shop", "{'properties':{}}");
		this.server.answer("POST /config/shop/history/undo", "{'version':'9'}");
		String line = "\"$JAVA_HOME/bin/java\" io.roster.command.Roster --url %s config undo shop --wait 0s %s"
			.formatted(this.server.url(), redirection);
		Path output = folder.resolve("output");
		ProcessBuilder builder = new ProcessBuilder("script", "-qec", line, "/dev/null").redirectErrorStream(true)
			.redirectOutput(output.toFile());
		builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
		builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
		builder.environment().put("SHELL", "/bin/sh");
		Process process = builder.start();
		try (OutputStream keyboard = process.getOutputStream()) {
			keyboard.write("no\n".getBytes(StandardCharsets.UTF_8));
			keyboard.flush();
			assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
		}
		finally {
			process.destroyForcibly();
		}
		String text = Files.readString(output);
		assertThat(text.contains("Undo step 7?")).as(text).isEqualTo(asks);
		assertThat(this.server.calls()).as(text).doesNotContain("POST /config/shop/history/undo");
	}

}
