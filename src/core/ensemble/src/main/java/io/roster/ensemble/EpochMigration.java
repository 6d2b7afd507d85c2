package io.roster.ensemble;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.apache.zookeeper.common.AtomicFileWritingIdiom;
import org.apache.zookeeper.common.AtomicFileWritingIdiom.WriterStatement;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.util.ZxidUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A one-time migration of data directories written by the releases 0.1.0-preview.2 to
 * 0.1.0-preview.4, which modified ZooKeeper's epochs. In such a directory, a file named
 * {@code epoch-N} records the last epoch that the member actually accepted or began.
 * <p>
 * This is the only place where Roster writes ZooKeeper's epoch files.
 */
final class EpochMigration {

	private static final Logger log = LoggerFactory.getLogger(EpochMigration.class);

	private static final Pattern EPOCH_FILE = Pattern.compile("epoch-(\\d{1,10})");

	private final MemberConfig config;

	private final Path currentEpoch;

	private final Path acceptedEpoch;

	EpochMigration(MemberConfig config) {
		this.config = config;
		this.currentEpoch = config.storage().snapshots().resolve(QuorumPeer.CURRENT_EPOCH_FILENAME);
		this.acceptedEpoch = config.storage().snapshots().resolve(QuorumPeer.ACCEPTED_EPOCH_FILENAME);
	}

	/**
	 * Corrects ZooKeeper's epoch files if the directory contains {@code epoch-N} files,
	 * and then deletes the latter. After a standalone run, both the current and the
	 * accepted epoch are set to the highest {@code N}. Otherwise, only an inflated
	 * accepted epoch is. Nothing is corrected if either of ZooKeeper's epoch files is
	 * missing.
	 * <p>
	 * Leaves the directory unchanged if it last ran standalone but several members are
	 * now configured.
	 */
	void run() throws IOException {
		NavigableMap<Long, Path> files = epochFiles();
		if (files.isEmpty()) {
			return;
		}
		long recordedEpoch = files.lastKey();
		if (Files.exists(this.currentEpoch) && Files.exists(this.acceptedEpoch)) {
			if (hasRunAloneSinceLastElection(recordedEpoch)) {
				if (this.config.servers().size() > 1) {
					// With its greater epoch, this member would replace the others' data.
					// ZooKeeper refuses the directory as it is.
					return;
				}
				writeEpoch(this.acceptedEpoch, recordedEpoch);
				writeEpoch(this.currentEpoch, recordedEpoch);
			}
			else if (hasInflatedAcceptedEpoch(recordedEpoch)) {
				writeEpoch(this.acceptedEpoch, recordedEpoch);
			}
		}
		for (Path file : files.values()) {
			Files.delete(file);
		}
	}

	/**
	 * In the affected releases, a standalone member began a new epoch at each start,
	 * which appears in its transaction log but not in ZooKeeper's epoch files.
	 */
	private boolean hasRunAloneSinceLastElection(long recordedEpoch) throws IOException {
		try (FileTxnLog transactions = new FileTxnLog(this.config.storage().logs().toFile())) {
			long logged = ZxidUtils.getEpochFromZxid(transactions.getLastLoggedZxid());
			return logged > readEpoch(this.currentEpoch) && logged <= recordedEpoch;
		}
	}

	/**
	 * Data of 0.1.0-preview.2 and 0.1.0-preview.3 has the hours of downtime added to the
	 * accepted epoch, which makes the member reject its leader. If the current epoch is
	 * above the recorded one, another program has used the data since, and the files are
	 * correct.
	 */
	private boolean hasInflatedAcceptedEpoch(long recordedEpoch) throws IOException {
		return readEpoch(this.currentEpoch) <= recordedEpoch && recordedEpoch < readEpoch(this.acceptedEpoch);
	}

	private NavigableMap<Long, Path> epochFiles() throws IOException {
		NavigableMap<Long, Path> epochs = new TreeMap<>();
		try (DirectoryStream<Path> files = Files.newDirectoryStream(this.config.storage().dataDir())) {
			for (Path file : files) {
				Matcher name = EPOCH_FILE.matcher(file.getFileName().toString());
				if (name.matches()) {
					epochs.put(Long.parseLong(name.group(1)), file);
				}
			}
		}
		return epochs;
	}

	private static long readEpoch(Path file) throws IOException {
		String text = Files.readString(file).strip();
		try {
			return Long.parseLong(text);
		}
		catch (NumberFormatException ex) {
			throw new IOException(file + " must have a number, but has '" + text + "'", ex);
		}
	}

	private static void writeEpoch(Path file, long epoch) throws IOException {
		log.info("Setting {} to {}, because an earlier release of Roster has changed the epochs", file, epoch);
		new AtomicFileWritingIdiom(file.toFile(), (WriterStatement) (writer) -> writer.write(Long.toString(epoch)));
	}

}
