package io.roster.acceptance.documentation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import io.roster.acceptance.Repository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * People search the troubleshooting page for the messages that they see. So it has the
 * messages of today's code.
 */
@Tag("slow")
class LogMessagesTests {

	private static final Pattern OWN = Pattern.compile("(?s)\\n## Log messages\\n(.*?)\\n### ZooKeeper\\n");

	private static final Pattern MESSAGE = Pattern.compile("(?m)^\\| `([^`]+)`");

	/** Between the parts of a long message. */
	private static final Pattern PLUS = Pattern.compile("\"\\s*\\+\\s*\"");

	@Test
	void everyDocumentedLogMessageExistsInTheCode() throws IOException {
		String page = Files.readString(Repository.root().resolve("src/docs/how-to/troubleshooting.md"));
		List<String> messages = OWN.matcher(page)
			.results()
			.flatMap((section) -> MESSAGE.matcher(section.group(1)).results())
			.map((message) -> message.group(1))
			.toList();
		String code = code();
		assertThat(messages).hasSizeGreaterThan(10)
			.allSatisfy((message) -> assertThat(code.contains(message)).as(message).isTrue());
	}

	private static String code() throws IOException {
		StringBuilder code = new StringBuilder();
		for (Path file : SourceFiles.in(Repository.root())) {
			if (Repository.name(file).matches(".*/src/main/java/.*\\.java")) {
				code.append(Files.readString(file));
			}
		}
		return PLUS.matcher(code).replaceAll("");
	}

}
