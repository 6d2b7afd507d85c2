package io.roster.registry.shared;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * Compressed text that can be joined with other parts without compressing it again. The
 * result is a single gzip member (RFC 1952), because some clients stop reading after the
 * first member.
 *
 * @param blocks complete deflate blocks (RFC 1951), without a final block
 * @param length the length of the uncompressed text in bytes
 * @param checksum the CRC-32 of the text
 * @param shift the polynomial {@code x^n}, where {@code n} is the length of the text in
 * bits. Appending this part multiplies the checksum of the preceding text by this factor
 */
@SuppressWarnings("ArrayRecordComponent") // written once
public record GzipPart(byte[] blocks, int length, int checksum, int shift) {

	private static final byte[] HEADER = { 0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, (byte) 0xff };

	private static final byte[] FINAL_BLOCK = { 3, 0 };

	private static final int POLYNOMIAL = 0xedb88320;

	/**
	 * The polynomial 1. CRC-32 stores the lowest power in the highest bit.
	 */
	private static final int ONE = 1 << 31;

	/**
	 * Compresses the text as UTF-8, and computes the values that are needed to join it
	 * with other parts.
	 */
	public static GzipPart of(String text) {
		byte[] plain = text.getBytes(StandardCharsets.UTF_8);
		// The buffer has ample room even for incompressible text.
		byte[] blocks = new byte[plain.length + plain.length / 4 + 64];
		Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true);
		deflater.setInput(plain);
		int size = deflater.deflate(blocks, 0, blocks.length, Deflater.SYNC_FLUSH);
		deflater.end();
		CRC32 checksum = new CRC32();
		checksum.update(plain);
		return new GzipPart(Arrays.copyOf(blocks, size), plain.length, (int) checksum.getValue(),
				power(ONE >>> Byte.SIZE, plain.length));
	}

	/**
	 * Concatenates the parts into a complete gzip stream with their combined checksum and
	 * length.
	 */
	public static byte[] join(List<GzipPart> parts) {
		int size = parts.stream().mapToInt((part) -> part.blocks.length).sum();
		ByteBuffer gzip = ByteBuffer.allocate(HEADER.length + size + FINAL_BLOCK.length + 2 * Integer.BYTES);
		gzip.order(ByteOrder.LITTLE_ENDIAN).put(HEADER);
		int checksum = 0;
		for (GzipPart part : parts) {
			gzip.put(part.blocks);
			checksum = multiply(checksum, part.shift) ^ part.checksum;
		}
		return gzip.put(FINAL_BLOCK).putInt(checksum).putInt(parts.stream().mapToInt(GzipPart::length).sum()).array();
	}

	private static int power(int base, int exponent) {
		if (exponent == 0) {
			return ONE;
		}
		int evenPower = power(multiply(base, base), exponent / 2);
		int remainingFactor = (exponent % 2 == 0) ? ONE : base;
		return multiply(remainingFactor, evenPower);
	}

	/** Multiplies two polynomials, modulo the polynomial of CRC-32. */
	private static int multiply(int left, int right) {
		int sum = 0;
		for (int bit = 0; bit < Integer.SIZE; bit++) {
			int sumTimesX = (sum >>> 1) ^ ((sum & 1) * POLYNOMIAL);
			int coefficient = (left >>> bit) & 1;
			sum = sumTimesX ^ (coefficient * right);
		}
		return sum;
	}

}
