package io.roster.ensemble;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;

import io.roster.ensemble.MemberRun.InQuorum;
import io.roster.ensemble.MemberStartException.Reason;
import io.roster.ensemble.admission.Admission;
import io.roster.ensemble.admission.AdmissionRules;
import io.roster.ensemble.admission.Content;
import io.roster.ensemble.admission.DataFolder;
import io.roster.ensemble.admission.Greeter;
import io.roster.ensemble.admission.Greeting;
import io.roster.ensemble.admission.Greeting.Activity;
import io.roster.ensemble.admission.InstallationMarks;
import io.roster.ensemble.admission.MemberData;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.ServerEntry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Coordinates the admission of a member to its ensemble: inspects the data directory,
 * applies the {@link AdmissionRules}, and updates the {@link Greeting}, the message that
 * describes this member's data and activity to the other members. If no other members are
 * configured, the member is admitted immediately. This class is not thread-safe.
 */
final class MemberGate implements AutoCloseable {

	private static final Logger log = LoggerFactory.getLogger(MemberGate.class);

	private final MemberConfig config;

	private final InstallationMarks marks;

	private final DataFolder folder;

	private final AdmissionRules rules;

	private final Greeter greeter;

	private MemberData data = MemberData.NONE;

	/**
	 * The data directory, locked while the member waits so that the data cannot change
	 * after its inspection.
	 */
	private @Nullable DataDirectory directory;

	/**
	 * Creates a gate without accessing the data directory. The greeter's background
	 * threads start immediately, but send nothing before {@link #beginAdmission}.
	 */
	MemberGate(MemberConfig config, InstallationMarks marks, LongSupplier ticker) {
		this.config = config;
		this.marks = marks;
		this.folder = new DataFolder(config.storage().snapshots(), config.servers(), marks);
		this.rules = new AdmissionRules(config.id(), config.servers(), this.folder);
		this.greeter = new Greeter(config.id(), config.servers(), ticker);
	}

	/**
	 * Locks the data directory, inspects it with {@link #inspectData}, which may move
	 * unused data aside, verifies or writes {@code myid}, and begins to exchange
	 * greetings with the other members, without waiting for them. If no other members are
	 * configured, skips the inspection and the greetings, and rejects data from an
	 * ensemble of several members.
	 * @throws MemberStartException if the directory cannot be locked, or the data does
	 * not match the configuration
	 * @throws IOException if the data cannot be read, or the quorum port cannot be opened
	 */
	void beginAdmission() throws IOException {
		DataDirectory locked = DataDirectory.lock(this.config.storage());
		this.directory = locked;
		if (isOnlyConfiguredMember()) {
			requireNoDataOfEnsemble();
			locked.requireId(this.config);
			return;
		}
		this.data = inspectData();
		locked.requireId(this.config);
		announce(Activity.WAITS, null);
		this.greeter.listen(quorumAddress());
	}

	private boolean isOnlyConfiguredMember() {
		return this.config.servers().size() <= 1;
	}

	private void requireNoDataOfEnsemble() throws IOException {
		if (this.folder.hasRunWithOthers()) {
			throw new MemberStartException(Reason.OTHER_ENSEMBLE,
					("The data in %s belongs to an ensemble of several members, but no other member is configured. "
							+ "Alone, this member would grant locks and store values that the others never see. "
							+ "Configure the members again. To run alone for good, stop and empty all other members, "
							+ "and delete %s and %s.")
						.formatted(this.folder.path(), this.folder.membersFile(), idFile()),
					null);
		}
	}

	/**
	 * Also moves the data of a single-member run aside if users have stored nothing in
	 * it.
	 */
	private MemberData inspectData() throws IOException {
		MemberData found = this.folder.read();
		if (found.content() != Content.SINGLE) {
			return found;
		}
		if (!found.isUsed()) {
			// The installation package starts Roster on each new machine before the
			// members are configured.
			log.info("Nothing was stored while this member ran alone. It joins the ensemble without this data, "
					+ "which is now in {}", this.folder.setAside());
			Files.deleteIfExists(idFile());
			return MemberData.NONE;
		}
		if (!this.rules.isFirstMember()) {
			throw new MemberStartException(Reason.OTHER_ENSEMBLE,
					("%s has data that was stored while this machine ran alone, but this machine is member %d. "
							+ "Only the first member can bring data into a new ensemble. To keep the data, name this "
							+ "machine first in the list of members, on all machines. To join with the data of the "
							+ "other members, move %s to a safe place.")
						.formatted(this.folder.path(), this.config.id(), this.folder.path()),
					null);
		}
		return found;
	}

	private Path idFile() {
		return this.config.storage().dataDir().resolve(DataDirectory.ID_FILE);
	}

	private InetSocketAddress quorumAddress() {
		MemberAddress address = Objects.requireNonNull(this.config.self()).quorum();
		if (this.config.listensOnAllAddresses()) {
			return new InetSocketAddress(address.port());
		}
		return address.resolve();
	}

	/**
	 * Decides whether the waiting member may start now, and whether it may vote. The only
	 * configured member always starts with a vote. Otherwise, the rules decide from the
	 * member's data, the greetings of its peers, and the presence of the operator's
	 * confirmation file.
	 */
	Admission decide() {
		if (isOnlyConfiguredMember()) {
			return new Admission.WithVote();
		}
		return this.rules.decide(this.data, this.greeter.peers(), Files.exists(this.folder.confirmationFile()));
	}

	/**
	 * Records the configured members in the data folder, and frees the quorum port and
	 * the directory for ZooKeeper. If there are other members, first calls
	 * {@link #admitData}, which may move the data folder aside and announces that the
	 * member is running.
	 */
	void completeAdmission(Admission admission) throws IOException {
		if (!isOnlyConfiguredMember()) {
			admitData(admission);
		}
		this.folder.recordMembers();
		this.greeter.stopListening();
		unlock();
	}

	private void admitData(Admission admission) throws IOException {
		if (this.data.content() == Content.SINGLE) {
			this.data = new MemberData(Content.ENSEMBLE, this.data.installation(), this.data.isUsed());
		}
		else if (this.data.content() == Content.NONE && admission instanceof Admission.WithVote) {
			// A run without a vote leaves files behind that a new database cannot have.
			if (Files.exists(this.folder.membersFile())) {
				this.folder.setAside();
			}
			this.data = new MemberData(Content.NEW, this.data.installation(), false);
		}
		announce(Activity.RUNS, null);
	}

	/**
	 * Returns whether other members are configured and this member has no data, and
	 * therefore no vote.
	 */
	boolean lacksVote() {
		return !isOnlyConfiguredMember() && this.data.content() == Content.NONE;
	}

	/**
	 * Returns whether a majority has data of another installation. That majority waits
	 * for as long as this member runs.
	 */
	boolean isOutnumbered() {
		return this.rules.isOutnumbered(this.data, this.greeter.peers());
	}

	/** Unlike the other methods, this one may be called by any thread. */
	List<ServerEntry> silentQuorumPorts() {
		return this.greeter.silentQuorumPorts();
	}

	/**
	 * Updates the greeting of the running member from its quorum state. Outside a quorum,
	 * announces that the member runs, without a leader. In a quorum, reclassifies its
	 * data as used ensemble data of the installation found in the live znodes, and
	 * announces whether the member leads or only runs.
	 */
	void updateGreeting(Optional<InQuorum> quorum) {
		if (quorum.isEmpty()) {
			// A member that copies a snapshot also greets its leader, which logs errors.
			// If it were silent, a restarted leader could not compare their data, and
			// would wait.
			announce(Activity.RUNS, null);
			return;
		}
		int leaderId = quorum.get().leaderId();
		this.data = new MemberData(Content.ENSEMBLE, this.marks.installationOf(quorum.get().znodes()), true);
		Activity activity = (leaderId == this.config.id()) ? Activity.LEADS : Activity.RUNS;
		announce(activity, leaderId);
	}

	private void announce(Activity activity, @Nullable Integer leaderId) {
		this.greeter.announce(new Greeting(this.config.id(), activity, this.data.content(), this.data.installation()),
				leaderId);
	}

	/**
	 * Stops exchanging greetings and unlocks the data directory. Called when the member
	 * stops or fails.
	 */
	void withdraw() {
		this.greeter.suspend();
		unlock();
	}

	private void unlock() {
		if (this.directory != null) {
			this.directory.close();
			this.directory = null;
		}
	}

	@Override
	public void close() {
		this.greeter.close();
		unlock();
	}

}
