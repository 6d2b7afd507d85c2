package io.roster.command.terminal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;

import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the text of a small file or of a pipe. Follows a byte order mark, which Notepad
 * and PowerShell write.
 */
public final class InputFile {

	/** Enough for all certificates that a system trusts. */
	private static final int MAX_BYTES = 4 * 1024 * 1024;

	/**
	 * The cached content of a pipe, which can be read only once. Guarded by {@code this}.
	 */
	private @Nullable String pipeContent;

	/**
	 * Reads a file as {@link #read(InputStream, Charset)} does. A regular file is read
	 * each time, because a token in it may change. The content of a pipe is cached and
	 * returned by all later calls.
	 */
	public synchronized String read(Path file, Charset charset) throws IOException {
		if (this.pipeContent != null) {
			return this.pipeContent;
		}
		try (InputStream in = Files.newInputStream(file)) {
			String content = read(in, charset);
			this.pipeContent = Files.isRegularFile(file) ? null : content;
			return content;
		}
	}

	/**
	 * Reads a stream to its end, and returns its text without a byte order mark.
	 * @param charset the encoding of a stream that has no mark
	 * @throws EncodingException if the stream is not valid in its encoding
	 * @throws IOException if the stream cannot be read or exceeds 4 MB
	 */
	public static String read(InputStream in, Charset charset) throws IOException {
		BOMInputStream content = BOMInputStream.builder()
			.setInputStream(in)
			.setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE,
					ByteOrderMark.UTF_32LE, ByteOrderMark.UTF_32BE)
			.get();
		Charset encoding = content.hasBOM() ? Charset.forName(content.getBOMCharsetName()) : charset;
		byte[] bytes = content.readNBytes(MAX_BYTES + 1);
		if (bytes.length > MAX_BYTES) {
			throw new IOException("it has more than 4 MB");
		}
		try {
			return encoding.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
		}
		catch (CharacterCodingException ex) {
			throw new EncodingException(encoding, ex);
		}
	}

	/**
	 * Thrown for bytes that are not valid in their encoding.
	 */
	public static final class EncodingException extends IOException {

		private static final long serialVersionUID = 1L;

		private EncodingException(Charset encoding, Throwable cause) {
			super("it is not valid " + encoding, cause);
		}

	}

}
