package io.roster.command.config;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;

import io.roster.command.StubServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The text that {@code config import} and {@code config apply} send for a file. */
class FileEncodingTests {

	private static final String MARK = "\ufeff";

	@RegisterExtension
	final StubServer server = new StubServer();

	@TempDir
	private Path folder;

	/** Windows PowerShell writes UTF-16LE, and Notepad offers the first three. */
	@ParameterizedTest
	@ValueSource(strings = { "UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE" })
	void aByteOrderMarkDecidesEvenAgainstTheOption(Charset charset) throws Exception {
		Path file = save(MARK + "city: 北京\r\n", charset);
		this.server.run("config", "import", "shop", file.toString(), "--encoding", "GBK");
		assertThat(this.server.lastChange().json()).containsEntry("text", "city: 北京\r\n");
	}

	/** PowerShell 7 and Notepad write this by default. */
	@Test
	void aFileWithoutAMarkIsUtf8() throws Exception {
		this.server.run("config", "import", "shop", save("city: 北京", Charset.forName("UTF-8")).toString());
		assertThat(this.server.lastChange().json()).containsEntry("text", "city: 北京");
	}

	/** The bytes of the last row are also valid UTF-8. */
	@ParameterizedTest
	@CsvSource({ "GBK, 北京", "Shift_JIS, 東京", "windows-1252, Köln", "UTF-16LE, Bonn", "GBK, 模式" })
	void theOptionNamesTheEncodingOfAFileWithoutAMark(Charset charset, String city) throws Exception {
		save("city: " + city, charset);
		this.server.run("config", "apply", this.folder.toString(), "--encoding", charset.name());
		assertThat(this.server.lastChange().json().getObject("applications").getObject("shop").getObject("files"))
			.containsEntry("shop.yml", "city: " + city);
	}

	@ParameterizedTest
	@CsvSource({ "GBK, 北京", "Shift_JIS, 東京", "windows-1252, Köln" })
	void anotherEncodingIsRefusedWithoutTheOption(Charset charset, String city) throws Exception {
		String file = save("city: " + city, charset).toString();
		this.server.run("config", "import", "shop", file).assertFailed(1, file, "not valid UTF-8", "--encoding");
		this.server.run("config", "apply", this.folder.toString()).assertFailed(1, file, "--encoding");
		assertThat(this.server.calls()).isEmpty();
	}

	@Test
	void standardInputThatContradictsItsMarkIsRefused() {
		InputStream keyboard = System.in;
		System.setIn(new ByteArrayInputStream(new byte[] { (byte) 0xff, (byte) 0xfe, 'a', 0, '=' }));
		try {
			this.server.run("config", "import", "shop", "-").assertFailed(1, "standard input", "not valid UTF-16LE");
		}
		finally {
			System.setIn(keyboard);
		}
	}

	@Test
	void aFileOfMoreThan4MegabytesIsRefused() throws Exception {
		Path file = Files.write(this.folder.resolve("large"), new byte[4 * 1024 * 1024 + 1]);
		this.server.run("config", "import", "shop", file.toString()).assertFailed(1, "more than 4 MB");
	}

	private Path save(String text, Charset charset) throws Exception {
		return Files.writeString(this.folder.resolve("shop.yml"), text, charset);
	}

}
