package io.roster.ensemble;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ConcurrentHashMap;

import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * Writes the directories of three members with the same znodes. The snapshot of the first
 * member already has all the writes that follow it, as after a slow transfer, so this
 * member records other checksums.
 */
public final class FuzzySnapshot {

	private static final long FIRST_ZXID = 0x100000001L;

	private static final int WRITES = 300;

	private FuzzySnapshot() {
	}

	/** Prepares the directory for a {@link LocalEnsemble} of three members. */
	public static void store(Path directory) throws IOException {
		SharedJvm.initialize();
		for (int id = 1; id <= 3; id++) {
			store(directory.resolve("member-" + id), id == 1);
		}
	}

	private static void store(Path directory, boolean isFuzzy) throws IOException {
		FileTxnSnapLog files = new FileTxnSnapLog(directory.toFile(), directory.toFile());
		try {
			DataTree snapshot = new DataTree();
			for (long zxid = FIRST_ZXID; zxid < FIRST_ZXID + WRITES; zxid++) {
				TxnHeader header = new TxnHeader(1, 0, zxid, 0, OpCode.create);
				CreateTxn create = new CreateTxn("/" + Long.toHexString(zxid), new byte[0], Ids.OPEN_ACL_UNSAFE, false,
						(int) (zxid - FIRST_ZXID + 1));
				files.append(new Request(1, 0, OpCode.create, header, create, zxid));
				if (isFuzzy || zxid == FIRST_ZXID) {
					snapshot.processTxn(header, create);
				}
			}
			files.commit();
			snapshot.lastProcessedZxid = FIRST_ZXID;
			// Moves the snapshot's own checksum back to its zxid, too.
			snapshot.processTxn(new TxnHeader(1, 0, FIRST_ZXID, 0, OpCode.createSession), null);
			files.save(snapshot, new ConcurrentHashMap<>(), true);
		}
		finally {
			files.close();
		}
	}

}
