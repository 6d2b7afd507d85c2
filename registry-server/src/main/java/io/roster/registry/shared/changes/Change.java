package io.roster.registry.shared.changes;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.discovery.lane.Shares;
import org.jspecify.annotations.Nullable;

/**
 * A change as it is recorded.
 *
 * @param area what kind of thing is changed
 * @param action what is done to it
 * @param path its znode
 * @param name the service, the application or the lane; {@code null} for a znode
 * @param detail the new status of an instance, or the name of a property
 * @param endpoint the address and port of an instance, if they are known
 * @param registration the registration of an instance
 * @param before the value of a property before, if there was one; the first 100
 * characters
 * @param value the new value of a property, likewise
 * @param by the principal of the call
 * @param reason why, {@code null} if the caller gives no reason
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Change(Area area, Action action, String path, @Nullable String name, @Nullable String detail,
		@Nullable String endpoint, @Nullable String registration, @Nullable String before, @Nullable String value,
		String by, @Nullable String reason) {

	/** In characters: a value may be a whole file. */
	private static final int LONGEST_VALUE = 100;

	/**
	 * A change of an instance.
	 * @param path its znode
	 * @param service its service
	 * @param status its new status, if that changes
	 * @param endpoint its address and port, if they are known
	 * @param registration its registration
	 * @param author who does it, and why
	 * @return the change
	 */
	public static Change ofInstance(String path, String service, @Nullable String status, @Nullable String endpoint,
			String registration, Author author) {
		return new Change(Area.INSTANCE, Action.CHANGED, path, service, status, endpoint, registration, null, null,
				author.by(), author.reason());
	}

	/**
	 * A change of the configuration.
	 * @param path the znode of the property
	 * @param application the application
	 * @param key the name of the property
	 * @param before its value before, if there was one
	 * @param value its new value; {@code null} if it is deleted
	 * @param author who does it, and why
	 * @return the change
	 */
	public static Change ofProperty(String path, String application, String key, @Nullable String before,
			@Nullable String value, Author author) {
		Action action = (value == null) ? Action.DELETED : (before != null) ? Action.CHANGED : Action.CREATED;
		return new Change(Area.CONFIGURATION, action, path, application, key, null, null, shortened(before),
				shortened(value), author.by(), author.reason());
	}

	/**
	 * A change of the share of a lane.
	 * @param lane its name
	 * @param before all shares before
	 * @param after all new shares
	 * @param author who does it, and why
	 * @return the change
	 */
	public static Change ofShare(String lane, Shares before, Shares after, Author author) {
		return new Change(Area.LANE, Action.CHANGED, Shares.PATH, lane, "share", null, null, before.percent(lane) + "%",
				after.percent(lane) + "%", author.by(), author.reason());
	}

	/**
	 * A change of a znode.
	 * @param action what is done to it
	 * @param path its path
	 * @param author who does it, and why
	 * @return the change
	 */
	public static Change ofZnode(Action action, String path, Author author) {
		return new Change(Area.ZNODE, action, path, null, null, null, null, null, null, author.by(), author.reason());
	}

	/**
	 * The beginning of a value.
	 * @param value a value, or none
	 * @return its first 100 characters
	 */
	public static @Nullable String shortened(@Nullable String value) {
		if (value == null || value.length() <= LONGEST_VALUE) {
			return value;
		}
		// Not in the middle of a character that takes two chars.
		boolean isWhole = !Character.isHighSurrogate(value.charAt(LONGEST_VALUE - 1));
		return value.substring(0, isWhole ? LONGEST_VALUE : LONGEST_VALUE - 1) + "…";
	}

	/** What kind of thing is changed. */
	public enum Area {

		/** An instance of a service. */
		INSTANCE,

		/** A property of an application. */
		CONFIGURATION,

		/** The share of a lane. */
		LANE,

		/** Any znode. */
		ZNODE

	}

	/** What is done. */
	public enum Action {

		/** It was not there before. */
		CREATED,

		/** It is different now. */
		CHANGED,

		/** It is gone. */
		DELETED

	}

}
