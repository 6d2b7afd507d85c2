package io.roster.registry.instances.registration;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import io.roster.coordination.Node;
import io.roster.discovery.reserve.ReserveFormat;
import org.jspecify.annotations.Nullable;

/**
 * What a registration takes of the {@link RegistrationLimits}.
 *
 * @param principal its owner, {@code null} for nobody
 * @param copy whether it is the copy of a reserve
 * @param size its bytes
 */
record RegistrationShare(@Nullable String principal, boolean copy, Size size) {

	private static final String IMPORTS = RegistrationRecord.path("rest-import-");

	/** Returns {@code null} for a registration without a readable record. */
	static @Nullable RegistrationShare of(Registration registration) {
		RegistrationRecord record = registration.record();
		if (record == null) {
			return null;
		}
		return new RegistrationShare(record.principal(), isCopy(registration), Size.of(registration));
	}

	/** Any client can set the metadata, but only an import has such an id. */
	static boolean isCopy(Registration registration) {
		RegistrationRecord.ClientData client = registration.client();
		return String.valueOf(registration.recordPath()).startsWith(IMPORTS) && client != null
				&& client.metadata().containsKey(ReserveFormat.CENTRE_KEY);
	}

	/**
	 * The bytes of registrations.
	 *
	 * @param names in the longer one of two lists: of all instances, and of all records
	 * @param data of the instances and of the records
	 */
	record Size(long names, long data) {

		static final Size NONE = new Size(0, 0);

		/** In a list, the length of each name takes as many bytes. */
		private static final int LENGTH = 4;

		static Size of(Registration registration) {
			long names = 0;
			long data = 0;
			for (Node node : Arrays.asList(registration.instanceNode(), registration.recordNode())) {
				if (node != null && node.data() != null) {
					names = Math.max(names, ofName(node.path()));
					data += node.data().length;
				}
			}
			return new Size(names, data);
		}

		static int ofName(String path) {
			return path.substring(path.lastIndexOf('/') + 1).getBytes(StandardCharsets.UTF_8).length + LENGTH;
		}

		/**
		 * Returns the added bytes. The data counts only if there is more than is free.
		 */
		Size growthSince(Size before, long free) {
			long moreData = (this.data <= free) ? 0 : Math.max(0, this.data - before.data);
			return new Size(Math.max(0, this.names - before.names), moreData);
		}

		Size plus(Size other) {
			return new Size(this.names + other.names, this.data + other.data);
		}

		Size times(int factor) {
			return new Size(this.names * factor, this.data * factor);
		}

	}

}
