package io.roster.ensemble;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;

import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A member that receives a snapshot continues its old transaction log, which therefore
 * has a gap. These tests let such a member lead another one that needs the writes in the
 * gap.
 */
@Tag("slow")
@NullMarked
class CatchUpTests {

	private static final List<Long> WRITES = List.of(0x100000001L, 0x100000002L, 0x200000001L, 0x200000002L,
			0x200000003L, 0x200000004L, 0x200000005L);

	private static final List<Long> GAP = WRITES.subList(2, 5);

	@ParameterizedTest(name = "it had {0} writes")
	@ValueSource(ints = { 2, 3 })
	void aFollowerGetsTheWritesThatItsLeaderHasOnlyInASnapshot(int known, @TempDir Path folder) throws Exception {
		SharedJvm.initialize();
		store(folder.resolve("member-1"), WRITES.subList(0, known), List.of());
		store(folder.resolve("member-2"), WRITES, GAP);

		try (LocalEnsemble ensemble = LocalEnsemble.start(2, folder, LocalEnsemble.FAST);
				ZooKeeper follower = Clients.connect(ensemble.connectString(1))) {
			assertThat(ensemble.leaderId()).isEqualTo(2);
			assertThat(follower.getChildren("/", false)).containsAll(WRITES.stream().map(Long::toHexString).toList());
		}
	}

	/** Writes a data directory in which each write has created a znode. */
	private static void store(Path directory, List<Long> writes, List<Long> onlyInSnapshot) throws IOException {
		FileTxnSnapLog files = new FileTxnSnapLog(directory.toFile(), directory.toFile());
		try {
			DataTree znodes = new DataTree();
			files.save(znodes, new ConcurrentHashMap<>(), true);
			for (long zxid : writes) {
				TxnHeader header = new TxnHeader(1, 0, zxid, 0, OpCode.create);
				CreateTxn create = new CreateTxn("/" + Long.toHexString(zxid), new byte[0], Ids.OPEN_ACL_UNSAFE, false,
						-1);
				znodes.processTxn(header, create);
				if (onlyInSnapshot.contains(zxid)) {
					files.save(znodes, new ConcurrentHashMap<>(), true);
				}
				else {
					files.append(new Request(1, 0, OpCode.create, header, create, zxid));
				}
			}
			files.commit();
		}
		finally {
			files.close();
		}
	}

}
