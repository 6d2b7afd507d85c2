package io.roster.discovery.directory;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceParser;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.InstanceVersion;
import io.roster.discovery.Layout;
import org.jspecify.annotations.Nullable;

/**
 * The last good lists on disk. A file is written beside the old one and then takes its
 * place, so that whoever reads finds a whole one. Every method does I/O.
 *
 * @param path the file
 * @param instanceParser has the roots of the directory
 */
record SnapshotFile(Path path, InstanceParser instanceParser) {

	private static final String FORMAT = "roster-directory-1";

	private static final ObjectMapper MAPPER = new ObjectMapper()
		.configure(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, false);

	SnapshotFile {
		path = path.toAbsolutePath();
	}

	/**
	 * Reads the file. Instances where the directory does not look are left out, because
	 * it would never remove them: those of Curator's layout, if that is not read any
	 * more.
	 * @return what it says, {@code null} if there is none
	 * @throws IOException if it cannot be read, or is not such a file of the same root
	 */
	@Nullable Content read() throws IOException {
		Stored stored;
		try {
			stored = MAPPER.readValue(Files.readAllBytes(this.path), Stored.class);
		}
		catch (NoSuchFileException ex) {
			return null;
		}
		if (stored == null || !FORMAT.equals(stored.format()) || stored.instances() == null) {
			throw new IOException("it is no snapshot of a directory");
		}
		if (!this.instanceParser.root().equals(stored.root())) {
			throw new IOException("it is a snapshot of " + stored.root() + " and not of " + this.instanceParser.root());
		}
		try {
			List<InstanceVersion> instances = stored.instances()
				.stream()
				.map(StoredInstance::read)
				.filter((each) -> this.instanceParser.place(each.path()) != null)
				.toList();
			return new Content(instances, Instant.ofEpochMilli(stored.asOf()));
		}
		catch (RuntimeException ex) {
			throw new IOException("it says what no instance can be: " + ex.getMessage(), ex);
		}
	}

	/**
	 * Replaces the file.
	 * @param index the lists
	 * @param asOf when the ensemble was last heard
	 * @throws IOException if it cannot be written; the old one is then as it was
	 */
	void write(ServiceIndex index, Instant asOf) throws IOException {
		List<StoredInstance> instances = index.services()
			.values()
			.stream()
			.flatMap((service) -> service.byKey().values().stream())
			.map(StoredInstance::of)
			.toList();
		Stored stored = new Stored(FORMAT, this.instanceParser.root(), asOf.toEpochMilli(), instances);
		Path folder = this.path.getParent();
		if (folder == null) {
			throw new IOException(this.path + " is no file");
		}
		Files.createDirectories(folder);
		Path next = Files.createTempFile(folder, this.path.getFileName().toString(), ".tmp");
		try {
			try (FileChannel channel = FileChannel.open(next, StandardOpenOption.WRITE);
					OutputStream out = Channels.newOutputStream(channel)) {
				out.write(MAPPER.writeValueAsBytes(stored));
				channel.force(true);
			}
			Files.move(next, this.path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
		}
		finally {
			Files.deleteIfExists(next);
		}
	}

	/**
	 * What a file says.
	 *
	 * @param instances the instances
	 * @param asOf when this was true, by the wall clock of its writer
	 */
	record Content(List<InstanceVersion> instances, Instant asOf) {

		/** A clock that was set back makes no list younger than now. */
		Duration age(Instant now) {
			Duration age = Duration.between(this.asOf, now);
			return age.isNegative() ? Duration.ZERO : age;
		}

	}

	private record Stored(@Nullable String format, @Nullable String root, long asOf,
			@Nullable List<StoredInstance> instances) {
	}

	/** An instance in the file. Anything may be missing in what is read. */
	private record StoredInstance(@Nullable String id, @Nullable String service, @Nullable Integer sequence,
			@Nullable String path, @Nullable String address, @Nullable Integer port, boolean secure,
			@Nullable InstanceStatus status, @Nullable Map<String, String> metadata, @Nullable Long registeredAt,
			@Nullable Layout layout, long czxid, long revision, @Nullable String registrationId,
			@Nullable Long registrationTime, boolean suspect) {

		static StoredInstance of(InstanceVersion instance) {
			Instance of = instance.instance();
			return new StoredInstance(of.id(), of.name(), of.sequence(), of.path(), of.address(), of.port(),
					of.secure(), of.status(), of.metadata(), millis(of.registeredAt()), of.layout(), of.czxid(),
					instance.revision(), of.registrationId(), millis(of.registrationTime()), of.suspect());
		}

		private static @Nullable Long millis(@Nullable Instant time) {
			return (time != null) ? time.toEpochMilli() : null;
		}

		private static @Nullable Instant instant(@Nullable Long millis) {
			return (millis != null) ? Instant.ofEpochMilli(millis) : null;
		}

		/**
		 * The instance that was stored.
		 * @throws RuntimeException if no instance can be so
		 */
		InstanceVersion read() {
			InstanceData data = new InstanceData(this.address, this.port, this.secure, required(this.status),
					required(this.metadata));
			Instance instance = Instance.of(required(this.id), required(this.service), this.sequence,
					required(this.path), data, instant(this.registeredAt), required(this.layout), this.czxid,
					this.registrationId, instant(this.registrationTime), this.suspect);
			return new InstanceVersion(instance, this.revision);
		}

		private static <T> T required(@Nullable T value) {
			return Objects.requireNonNull(value, "something is missing");
		}

	}

}
