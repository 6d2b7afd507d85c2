package io.roster.command.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

import io.roster.command.terminal.Failure;
import io.roster.command.terminal.InputFile;
import picocli.CommandLine.Option;

/**
 * Reads configuration files, for the commands that have the option {@code --encoding}.
 */
public final class TextReader {

	@Option(names = "--encoding", paramLabel = "NAME",
			description = "The encoding of each file without a byte order mark, such as GBK or windows-1252. By default UTF-8.")
	private Charset encoding = StandardCharsets.UTF_8;

	/**
	 * Returns the text of a file, or of standard input for {@code -}.
	 * @throws Failure if the file cannot be read or decoded, or exceeds 4 MB
	 */
	public String read(String file) {
		try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file))) {
			return InputFile.read(in, this.encoding);
		}
		catch (IOException ex) {
			String name = file.equals("-") ? "the standard input" : file;
			throw new Failure(Failure.REFUSED, "%s cannot be read: %s".formatted(name, describe(ex)));
		}
	}

	private static String describe(IOException failure) {
		if (failure instanceof NoSuchFileException) {
			return "it does not exist";
		}
		if (failure instanceof InputFile.EncodingException) {
			return failure.getMessage()
					+ ". Save it as UTF-8. Use --encoding only if each file without a byte order mark has that encoding";
		}
		return String.valueOf(failure.getMessage());
	}

}
