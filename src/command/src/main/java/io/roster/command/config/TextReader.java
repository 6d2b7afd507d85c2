package io.roster.command.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

import io.roster.command.terminal.Failure;
import io.roster.command.terminal.InputFile;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Reads configuration files in the encoding in which they were saved.
 */
public final class TextReader {

	@Option(names = "--encoding", paramLabel = "NAME",
			description = "For a file that is neither UTF-8 nor UTF-16, such as GBK. By default windows-1252.")
	private @Nullable Charset encoding;

	/**
	 * Returns the text of a file, or of standard input for {@code -}, without a byte
	 * order mark. Recognizes UTF-8 and UTF-16 regardless of {@code --encoding}, and
	 * otherwise falls back to {@link #decodeLegacyEncoding}.
	 * @throws Failure if the file cannot be read or decoded, or exceeds 4 MB
	 */
	public String read(String file, Terminal terminal) {
		byte[] bytes;
		try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file))) {
			bytes = InputFile.read(in);
		}
		catch (IOException ex) {
			String reason = (ex instanceof NoSuchFileException) ? "it does not exist" : String.valueOf(ex.getMessage());
			throw new Failure(Failure.REFUSED, "%s cannot be read: %s".formatted(file, reason));
		}
		try {
			return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
		}
		catch (CharacterCodingException ex) {
			return decodeLegacyEncoding(bytes, file, terminal);
		}
	}

	private String decodeLegacyEncoding(byte[] bytes, String file, Terminal terminal) {
		Charset charset = (this.encoding != null) ? this.encoding : Charset.forName("windows-1252");
		try {
			String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
			if (this.encoding == null) {
				terminal.printError("%s is not UTF-8, and is read as %s. For another encoding, use --encoding."
					.formatted(file, charset));
			}
			return text;
		}
		catch (CharacterCodingException ex) {
			throw new Failure(Failure.REFUSED,
					"%s is neither UTF-8 nor %s. Name its encoding with --encoding".formatted(file, charset));
		}
	}

}
