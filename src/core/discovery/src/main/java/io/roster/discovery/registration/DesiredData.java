package io.roster.discovery.registration;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data that the znodes of one registration should contain: the application's own
 * data, overridden by any changes that an operator has written to one of the znodes.
 * Except for {@link #effective()}, only used by the registrar's tasks.
 */
final class DesiredData {

	private static final Logger log = LoggerFactory.getLogger(DesiredData.class);

	private final InstanceWriter writer;

	private final List<Runnable> overrideListeners = new ArrayList<>();

	private InstanceData applicationData;

	private OperatorOverride override = OperatorOverride.NONE;

	private volatile InstanceData effective;

	private byte[] bytes;

	/**
	 * Starts with the application's data and no override. Serializes the data
	 * immediately, and so rejects data that is too large.
	 */
	DesiredData(InstanceWriter writer, InstanceData applicationData) {
		this.writer = writer;
		this.applicationData = applicationData;
		this.effective = applicationData;
		this.bytes = writer.serialize(applicationData);
	}

	/**
	 * Adds a listener that is called whenever an external write changes the operator's
	 * override.
	 */
	void addOverrideListener(Runnable listener) {
		this.overrideListeners.add(listener);
	}

	/**
	 * Returns the application's data with the operator's override applied. Thread-safe.
	 */
	InstanceData effective() {
		return this.effective;
	}

	/**
	 * Returns whether an operator has overridden the status.
	 */
	boolean isStatusOverridden() {
		return this.override.status() != null;
	}

	/**
	 * Returns the effective data in serialized form.
	 */
	byte[] bytes() {
		return this.bytes;
	}

	/**
	 * Replaces the application's own data, and recomputes the effective data. Drops the
	 * operator's metadata if the combined data is too large. Does not notify the
	 * listeners.
	 */
	void setApplicationData(InstanceData data) {
		this.applicationData = data;
		recompute();
	}

	/**
	 * Merges an external write to a znode into the operator's override. If the override
	 * changes, logs any change of its status, recomputes the effective data and notifies
	 * the listeners. Setting {@code UP} clears the overridden status, and causes a
	 * warning if the application's own status keeps the instance out of service.
	 * @param path the path of the znode, for logging
	 * @param before the data before the write, against which changes are detected
	 * @param written the data after the write
	 * @param statusSet whether the written data marks the status as explicitly set, in
	 * which case it counts even if it is unchanged
	 */
	void applyExternalWrite(String path, InstanceData before, InstanceData written, boolean statusSet) {
		boolean isDownByOwnStatus = before.status() == this.applicationData.status()
				&& this.applicationData.status() != InstanceStatus.UP;
		if (written.status() == InstanceStatus.UP && isDownByOwnStatus) {
			log.warn("Somebody else set {} to UP. The instance stays {}, because the application itself says so", path,
					this.applicationData.status());
		}
		OperatorOverride after = this.override.mergeExternalWrite(before, written, statusSet, this.applicationData);
		if (after.equals(this.override)) {
			return;
		}
		if (after.status() != this.override.status()) {
			if (after.status() != null) {
				log.info("somebody else set {} to {}: kept until UP is set there", path, written.status());
			}
			else {
				log.info("somebody else set {} to {}: the application's own status applies again", path,
						written.status());
			}
		}
		this.override = after;
		recompute();
		this.overrideListeners.forEach(Runnable::run);
	}

	private void recompute() {
		InstanceData data = this.override.applyTo(this.applicationData);
		try {
			this.bytes = this.writer.serialize(data);
		}
		catch (IllegalArgumentException | UncheckedIOException ex) {
			log.warn("the metadata that somebody else set for {} is dropped, because it cannot be written together "
					+ "with the application's own", this.writer.service(), ex);
			this.override = this.override.withoutMetadata();
			data = this.override.applyTo(this.applicationData);
			this.bytes = this.writer.serialize(data);
		}
		this.effective = data;
	}

}
