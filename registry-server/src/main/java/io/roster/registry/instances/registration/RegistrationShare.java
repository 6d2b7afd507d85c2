package io.roster.registry.instances.registration;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import io.roster.coordination.Node;
import io.roster.discovery.reserve.ReserveFormat;
import org.jspecify.annotations.Nullable;

/**
 * The usage of one registration that counts towards the {@link RegistrationLimits}.
 *
 * @param principal the owner, or {@code null} if the registration has none
 * @param copy whether the registration is a reserve copy, imported from another data
 * centre
 * @param size the size in bytes
 */
record RegistrationShare(@Nullable String principal, boolean copy, Size size) {

	private static final String IMPORT_PATH_PREFIX = RegistrationRecord.path("rest-import-");

	/**
	 * Returns the share of a registration, or {@code null} if it has no readable record.
	 */
	static @Nullable RegistrationShare of(StoredRegistration registration) {
		RegistrationRecord record = registration.record();
		if (record == null) {
			return null;
		}
		return new RegistrationShare(record.principal(), isReserveCopy(registration), Size.of(registration));
	}

	/**
	 * Returns whether the registration is a reserve copy: it has the id of an import, and
	 * its metadata names a data centre. The metadata alone is not enough, because any
	 * client can set it.
	 */
	static boolean isReserveCopy(StoredRegistration registration) {
		ClientData client = registration.client();
		return String.valueOf(registration.recordPath()).startsWith(IMPORT_PATH_PREFIX) && client != null
				&& client.metadata().containsKey(ReserveFormat.CENTRE_KEY);
	}

	/**
	 * The size of one or more registrations, in bytes.
	 *
	 * @param names the size of the names in the list of all instances or the list of all
	 * records, whichever is larger
	 * @param data the size of the data of the instances and the records
	 * @param heap the estimated heap for all copies of the data
	 */
	record Size(long names, long data, long heap) {

		static final Size NONE = new Size(0, 0, 0);

		private static final int LENGTH_PREFIX_BYTES = 4;

		/**
		 * The embedded member, the mirror and the directory each hold an instance, and
		 * the API caches it as text and as bytes.
		 */
		private static final int INSTANCE_COPIES = 5;

		/** The embedded member and the mirror each hold a record. */
		private static final int RECORD_COPIES = 2;

		/**
		 * The objects around a parsed string, which outweigh a short entry of metadata.
		 */
		private static final int BYTES_PER_STRING = 64;

		/** About the strings of the format itself, which are not kept after parsing. */
		private static final int FORMAT_STRINGS = 44;

		/**
		 * Returns the size of a registration: the longer name and the combined data of
		 * its two znodes.
		 */
		static Size of(StoredRegistration registration) {
			long names = 0;
			long data = 0;
			for (Node node : Arrays.asList(registration.instanceNode(), registration.recordNode())) {
				if (node != null && node.data() != null) {
					names = Math.max(names, ofName(node.path()));
					data += node.data().length;
				}
			}
			byte[] instance = dataOf(registration.instanceNode());
			long heap = (long) INSTANCE_COPIES * instance.length + BYTES_PER_STRING * countMetadataStrings(instance)
					+ (long) RECORD_COPIES * dataOf(registration.recordNode()).length;
			return new Size(names, data, heap);
		}

		private static byte[] dataOf(@Nullable Node node) {
			byte[] data = (node != null) ? node.data() : null;
			return (data != null) ? data : new byte[0];
		}

		/** Counts the quotes, because each written heartbeat would pay for a parse. */
		private static long countMetadataStrings(byte[] json) {
			long quotes = 0;
			for (byte character : json) {
				if (character == '"') {
					quotes++;
				}
			}
			return Math.max(0, quotes / 2 - FORMAT_STRINGS);
		}

		/**
		 * Returns the number of bytes that the last segment of the path uses in a list of
		 * children, including the length prefix.
		 */
		static int ofName(String path) {
			return path.substring(path.lastIndexOf('/') + 1).getBytes(StandardCharsets.UTF_8).length
					+ LENGTH_PREFIX_BYTES;
		}

		/**
		 * Returns the growth compared with an earlier size, which is never negative.
		 * @param before the earlier size
		 * @param guaranteed the total data and heap up to which their growth counts as
		 * zero. Above this size, the whole growth counts
		 */
		Size growthSince(Size before, Size guaranteed) {
			long moreData = (this.data <= guaranteed.data) ? 0 : Math.max(0, this.data - before.data);
			long moreHeap = (this.heap <= guaranteed.heap) ? 0 : Math.max(0, this.heap - before.heap);
			return new Size(Math.max(0, this.names - before.names), moreData, moreHeap);
		}

		Size plus(Size other) {
			return new Size(this.names + other.names, this.data + other.data, this.heap + other.heap);
		}

		Size min(Size other) {
			return new Size(Math.min(this.names, other.names), Math.min(this.data, other.data),
					Math.min(this.heap, other.heap));
		}

		Size times(int factor) {
			return new Size(this.names * factor, this.data * factor, this.heap * factor);
		}

	}

}
