package io.roster.command.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.roster.command.StubServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The requests with which {@code config apply} compares a repository. */
class ComparisonsTests {

	private static final String DIFF = "POST /config-files/diff";

	private static final String SAME = "{'changes':[],'unchanged':[{'key':'a','before':'1','value':'1'}]}";

	@RegisterExtension
	final StubServer server = new StubServer();

	@TempDir
	private Path folder;

	@Test
	void manyApplicationsNeedOneRequestAfterThatOfTheSharedFiles() throws Exception {
		Files.writeString(this.folder.resolve("application.yml"), "a: 1");
		save(200);
		String answers = IntStream.range(0, 200)
			.mapToObj((i) -> ",'app" + i + "':" + SAME)
			.collect(Collectors.joining());
		this.server.answer(DIFF, "{'applications':{'application':" + SAME + answers + "}}");
		this.server.answer("GET /config", "{'applications':[]}");
		this.server.run("config", "apply", this.folder.toString(), "--check");
		assertThat(this.server.calls()).containsExactly(DIFF, DIFF, "GET /config");
		assertThat(this.server.lastChange().json().getObject("shared")).containsOnlyKeys("application.yml");
	}

	@Test
	void anApplicationThatTheAnswerLacksIsSentAgain() throws Exception {
		save(2);
		this.server.answer(DIFF, "{'applications':{'app0':" + SAME + "}}");
		this.server.run("config", "apply", this.folder.toString()).assertFailed(69, "not compared the files of app1");
		assertThat(this.server.lastChange().json().getObject("applications")).containsOnlyKeys("app1");
	}

	@Test
	void aBodyThatIsTooLargeIsSplit() throws Exception {
		save(2);
		this.server.answer(DIFF, 413, "{'detail':'Too large.'}");
		this.server.run("config", "apply", this.folder.toString())
			.assertFailed(1, "app0: Too large.", "app1: Too large.");
	}

	@Test
	void anOlderServerIsNamedAsTheCause() throws Exception {
		save(1);
		this.server.answer(DIFF, 404, "{'type':'urn:roster:problem:not-found'}");
		this.server.run("config", "apply", this.folder.toString()).assertFailed(1, "not older than this command");
	}

	@Test
	void theContentOfAnUnselectedFileIsNotSent() throws Exception {
		save(1);
		Files.writeString(this.folder.resolve("app0-prod.yml"), "a: '{cipher}0123'");
		this.server.answer(DIFF, "{'applications':{'app0':" + SAME + "},'profiles':['prod']}");
		this.server.answer("GET /config", "{'applications':[]}");
		this.server.run("config", "apply", this.folder.toString(), "--check", "--profiles", "default");
		assertThat(this.server.lastChange().json().getObject("applications").getObject("app0").getObject("files"))
			.containsEntry("app0.yml", "a: 1")
			.containsEntry("app0-prod.yml", "");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "," })
	void anUnsetVariableIsRefusedAsAProfile(String profiles) throws Exception {
		save(1);
		this.server.answer(DIFF, "{'applications':{'app0':" + SAME + "}}");
		this.server.run("config", "apply", this.folder.toString(), "--profiles", profiles)
			.assertFailed(64, "--profiles has an empty name");
	}

	private void save(int applications) throws Exception {
		for (int i = 0; i < applications; i++) {
			Files.writeString(this.folder.resolve("app" + i + ".yml"), "a: 1");
		}
	}

}
