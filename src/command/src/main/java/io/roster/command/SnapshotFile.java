package io.roster.command;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.function.ObjIntConsumer;
import java.util.zip.Adler32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;

/**
 * What a backup contains. It is a snapshot in ZooKeeper's format ({@code FileSnap}), and
 * may be compressed with gzip.
 *
 * @param znodes how many znodes it has
 * @param lastChange when the newest one was written
 * @param isOfServer whether a ZooKeeper server has written it, beside a transaction log
 */
record SnapshotFile(int znodes, Instant lastChange, boolean isOfServer) {

	/** "ZKSN" */
	private static final int MAGIC = 0x5a4b534e;

	private static final int GZIP = 0x1f8b;

	/** A longer path is a damaged length. */
	private static final int LONGEST_PATH = 1 << 20;

	/**
	 * Reads a backup to its end, and checks it.
	 * @param listener takes the path of each znode, and the bytes of its data
	 * @throws IOException if the backup is damaged
	 */
	static SnapshotFile read(InputStream file, ObjIntConsumer<String> listener) throws IOException {
		try {
			return read(new CheckedInputStream(uncompressed(file), new Adler32()), listener);
		}
		catch (EOFException ex) {
			throw new IOException("the backup has ended in the middle", ex);
		}
	}

	private static InputStream uncompressed(InputStream file) throws IOException {
		InputStream in = new BufferedInputStream(file);
		in.mark(2);
		int magic = in.read() << Byte.SIZE | in.read();
		in.reset();
		return (magic == GZIP) ? new BufferedInputStream(new GZIPInputStream(in)) : in;
	}

	private static SnapshotFile read(CheckedInputStream checked, ObjIntConsumer<String> listener) throws IOException {
		DataInputStream in = new DataInputStream(checked);
		if (in.readInt() != MAGIC) {
			throw new IOException(
					"it does not begin as a snapshot of ZooKeeper. To check the archive of a member, use 'roster restore --dry-run'");
		}
		// The version and the id of the database.
		in.skipNBytes(Integer.BYTES + Long.BYTES);
		int sessions = in.readInt();
		in.skipNBytes((long) sessions * (Long.BYTES + Integer.BYTES));
		skipAcls(in);
		int znodes = 0;
		long lastChange = 0;
		for (String path = text(in); !path.equals("/"); path = text(in)) {
			int size = Math.max(0, in.readInt());
			// The data, the number of the ACL, czxid, mzxid and ctime.
			in.skipNBytes(size + 4L * Long.BYTES);
			lastChange = Math.max(lastChange, in.readLong());
			// Three versions, the owner and pzxid.
			in.skipNBytes(3 * Integer.BYTES + 2 * Long.BYTES);
			listener.accept(path.isEmpty() ? "/" : path, size);
			znodes++;
		}
		long checksum = checked.getChecksum().getValue();
		if (in.readLong() != checksum || !text(in).equals("/")) {
			throw new IOException("its checksum is wrong");
		}
		return new SnapshotFile(znodes, Instant.ofEpochMilli(lastChange), sessions > 0 || in.read() >= 0);
	}

	private static void skipAcls(DataInputStream in) throws IOException {
		for (int acls = in.readInt(); acls > 0; acls--) {
			in.readLong();
			for (int entries = in.readInt(); entries > 0; entries--) {
				in.readInt();
				text(in);
				text(in);
			}
		}
	}

	private static String text(DataInputStream in) throws IOException {
		int length = in.readInt();
		if (length > LONGEST_PATH) {
			throw new IOException("it has a name of " + length + " bytes");
		}
		byte[] bytes = new byte[Math.max(0, length)];
		in.readFully(bytes);
		return new String(bytes, StandardCharsets.UTF_8);
	}

}
