package io.roster.command.backup;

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

import org.jspecify.annotations.Nullable;

/**
 * A summary of a backup file. A backup is a snapshot in ZooKeeper's format
 * ({@code FileSnap}), optionally compressed with gzip.
 *
 * @param znodes the number of znodes in the backup
 * @param lastChange the latest modification time of any znode
 * @param installedAt the creation time of {@code /roster}, or {@code null} if the backup
 * lacks this znode. The time identifies an installation: it changes only if all data is
 * lost
 * @param isServerSnapshot whether the snapshot was written by a ZooKeeper server, which
 * keeps a separate transaction log
 */
record BackupSummary(int znodes, Instant lastChange, @Nullable Instant installedAt, boolean isServerSnapshot) {

	/**
	 * The first four bytes of a snapshot, "ZKSN".
	 */
	private static final int MAGIC = 0x5a4b534e;

	private static final int GZIP = 0x1f8b;

	/** A greater length indicates a corrupt file. */
	private static final int MAX_STRING_BYTES = 1 << 20;

	/**
	 * Reads a whole backup, verifies its checksum and returns its summary.
	 * @param listener receives the path and the data size in bytes of each znode
	 * @throws IOException if the backup is corrupt
	 */
	static BackupSummary read(InputStream file, ObjIntConsumer<String> listener) throws IOException {
		try {
			return read(new CheckedInputStream(decompressIfNecessary(file), new Adler32()), listener);
		}
		catch (EOFException ex) {
			throw new IOException("the backup has ended in the middle", ex);
		}
	}

	private static InputStream decompressIfNecessary(InputStream file) throws IOException {
		InputStream in = new BufferedInputStream(file);
		in.mark(2);
		int magic = in.read() << Byte.SIZE | in.read();
		in.reset();
		return (magic == GZIP) ? new BufferedInputStream(new GZIPInputStream(in)) : in;
	}

	private static BackupSummary read(CheckedInputStream checked, ObjIntConsumer<String> listener) throws IOException {
		DataInputStream in = new DataInputStream(checked);
		if (in.readInt() != MAGIC) {
			throw new IOException(
					"it does not begin as a snapshot of ZooKeeper. To check the archive of a member, use 'roster restore --dry-run'");
		}
		// Skip the format version and the database id.
		in.skipNBytes(Integer.BYTES + Long.BYTES);
		int sessions = in.readInt();
		in.skipNBytes((long) sessions * (Long.BYTES + Integer.BYTES));
		skipAcls(in);
		int znodes = 0;
		long lastChange = 0;
		Instant installedAt = null;
		for (String path = readString(in); !path.equals("/"); path = readString(in)) {
			int size = Math.max(0, in.readInt());
			// Skip the data, the ACL reference, czxid and mzxid.
			in.skipNBytes(size + 3L * Long.BYTES);
			long created = in.readLong();
			if (path.equals("/roster")) {
				installedAt = Instant.ofEpochMilli(created);
			}
			lastChange = Math.max(lastChange, in.readLong());
			// Skip the three versions, the ephemeral owner and pzxid.
			in.skipNBytes(3 * Integer.BYTES + 2 * Long.BYTES);
			String absolutePath = path.isEmpty() ? "/" : path;
			listener.accept(absolutePath, size);
			znodes++;
		}
		long checksum = checked.getChecksum().getValue();
		if (in.readLong() != checksum || !readString(in).equals("/")) {
			throw new IOException("its checksum is wrong");
		}
		boolean writtenByServer = sessions > 0 || in.read() >= 0;
		return new BackupSummary(znodes, Instant.ofEpochMilli(lastChange), installedAt, writtenByServer);
	}

	private static void skipAcls(DataInputStream in) throws IOException {
		for (int acls = in.readInt(); acls > 0; acls--) {
			in.readLong();
			for (int entries = in.readInt(); entries > 0; entries--) {
				in.readInt();
				readString(in);
				readString(in);
			}
		}
	}

	private static String readString(DataInputStream in) throws IOException {
		int length = in.readInt();
		if (length > MAX_STRING_BYTES) {
			throw new IOException("it has a name of " + length + " bytes");
		}
		byte[] bytes = new byte[Math.max(0, length)];
		in.readFully(bytes);
		return new String(bytes, StandardCharsets.UTF_8);
	}

}
