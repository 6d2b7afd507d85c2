package io.roster.registry.compat.eureka;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * Compressed text that can be joined with other parts without compressing it again. The
 * result is one member of gzip (RFC 1952), because some clients stop after the first.
 *
 * @param blocks whole blocks of RFC 1951, without a final block
 * @param length the bytes of the text
 * @param checksum the CRC-32 of the text
 * @param shift x to the power of the bits of the text: the factor for the checksum of the
 * text before this part
 */
@SuppressWarnings("ArrayRecordComponent") // written once
record GzipPart(byte[] blocks, int length, int checksum, int shift) {

	private static final byte[] HEADER = { 0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, (byte) 0xff };

	private static final byte[] FINAL_BLOCK = { 3, 0 };

	private static final int POLYNOMIAL = 0xedb88320;

	/** CRC-32 has the lowest power in the highest bit. */
	private static final int ONE = 1 << 31;

	static GzipPart of(String text) {
		byte[] plain = text.getBytes(StandardCharsets.UTF_8);
		// Far more than text grows that cannot be compressed.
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

	static byte[] join(List<GzipPart> parts) {
		int size = parts.stream().mapToInt((part) -> part.blocks.length).sum();
		ByteBuffer gzip = ByteBuffer.allocate(HEADER.length + size + FINAL_BLOCK.length + 2 * Integer.BYTES);
		gzip.order(ByteOrder.LITTLE_ENDIAN).put(HEADER);
		int checksum = 0;
		for (GzipPart part : parts) {
			gzip.put(part.blocks);
			checksum = product(checksum, part.shift) ^ part.checksum;
		}
		return gzip.put(FINAL_BLOCK).putInt(checksum).putInt(parts.stream().mapToInt(GzipPart::length).sum()).array();
	}

	private static int power(int base, int exponent) {
		return (exponent == 0) ? ONE
				: product((exponent % 2 == 0) ? ONE : base, power(product(base, base), exponent / 2));
	}

	/** Multiplies two polynomials, modulo the polynomial of CRC-32. */
	private static int product(int left, int right) {
		int sum = 0;
		for (int bit = 0; bit < Integer.SIZE; bit++) {
			sum = (sum >>> 1) ^ ((sum & 1) * POLYNOMIAL) ^ (((left >>> bit) & 1) * right);
		}
		return sum;
	}

}
