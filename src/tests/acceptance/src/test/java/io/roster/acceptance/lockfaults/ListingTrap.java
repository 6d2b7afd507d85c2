package io.roster.acceptance.lockfaults;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;

import org.apache.zookeeper.ZooDefs.OpCode;

/**
 * Chooses the moments at which {@link Link links} break: the next requests of a mirror
 * for the children of one path. To the mirror, this looks like an oversized answer.
 */
final class ListingTrap {

	private final String request;

	private final AtomicInteger remaining;

	ListingTrap(String path, int times) {
		byte[] name = path.getBytes(StandardCharsets.UTF_8);
		// The header of an operation in a multi, its path, and no watch.
		ByteBuffer bytes = ByteBuffer.allocate(14 + name.length)
			.putInt(OpCode.getChildren)
			.put((byte) 0)
			.putInt(-1)
			.putInt(name.length)
			.put(name)
			.put((byte) 0);
		this.request = new String(bytes.array(), StandardCharsets.ISO_8859_1);
		this.remaining = new AtomicInteger(times);
	}

	/** Returns whether the link must break instead of passing these bytes on. */
	boolean snaps(byte[] bytes, int length) {
		boolean isListing = new String(bytes, 0, length, StandardCharsets.ISO_8859_1).contains(this.request);
		return isListing && this.remaining.getAndDecrement() > 0;
	}

	boolean isUsedUp() {
		return this.remaining.get() <= 0;
	}

}
