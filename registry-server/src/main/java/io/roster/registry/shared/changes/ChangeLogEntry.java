package io.roster.registry.shared.changes;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.discovery.lane.Shares;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the change log, in its stored form.
 *
 * @param area the kind of object that was changed
 * @param action the kind of change
 * @param path the path of the changed znode
 * @param name the name of the service, application or lane, or {@code null} for a plain
 * znode
 * @param detail the new status of an instance, or the name of a property
 * @param endpoint the address and port of an instance, if known
 * @param registration the registration of an instance
 * @param before a property's previous value, if any, as in {@link ShortValues}
 * @param value a property's new value, if any, as in {@link ShortValues}
 * @param by the name of the caller's principal
 * @param reason the reason, or {@code null} if the caller gave none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ChangeLogEntry(Area area, Action action, String path, @Nullable String name, @Nullable String detail,
		@Nullable String endpoint, @Nullable String registration, @Nullable String before, @Nullable String value,
		String by, @Nullable String reason) {

	/**
	 * The maximum number of characters recorded for a value, which may be a whole file.
	 */
	private static final int MAX_VALUE_LENGTH = 100;

	/**
	 * Creates the entry for a change of an instance.
	 * @param path the path of the instance's znode
	 * @param service the name of the service
	 * @param status the new status, or {@code null} if it does not change
	 * @param endpoint the address and port of the instance, if known
	 * @param registration the registration of the instance
	 * @param author the author of the change
	 * @return the entry
	 */
	public static ChangeLogEntry ofInstance(String path, String service, @Nullable String status,
			@Nullable String endpoint, String registration, Author author) {
		return new ChangeLogEntry(Area.INSTANCE, Action.CHANGED, path, service, status, endpoint, registration, null,
				null, author.by(), author.reason());
	}

	/**
	 * Creates the entry for the creation, update or deletion of a configuration property.
	 * Long values are truncated.
	 * @param path the path of the property's znode
	 * @param application the name of the application
	 * @param key the name of the property
	 * @param before the previous value, or {@code null} if the property is created
	 * @param value the new value, or {@code null} if the property is deleted
	 * @param author the author of the change
	 * @return the entry
	 */
	public static ChangeLogEntry ofProperty(String path, String application, String key, @Nullable String before,
			@Nullable String value, Author author) {
		Action action = Action.CHANGED;
		if (value == null) {
			action = Action.DELETED;
		}
		else if (before == null) {
			action = Action.CREATED;
		}
		ShortValues values = ShortValues.of(key, before, value);
		return new ChangeLogEntry(Area.CONFIGURATION, action, path, application, key, null, null, values.before(),
				values.value(), author.by(), author.reason());
	}

	/**
	 * Creates the entry for a change of a lane's share of the traffic. The entry has the
	 * detail {@code share}, and the old and new percentage of this lane as its values,
	 * such as {@code 5%}.
	 * @param lane the name of the lane
	 * @param before the shares of all lanes before the change
	 * @param after the shares of all lanes after the change
	 * @param author the author of the change
	 * @return the entry
	 */
	public static ChangeLogEntry ofShare(String lane, Shares before, Shares after, Author author) {
		return new ChangeLogEntry(Area.LANE, Action.CHANGED, Shares.PATH, lane, "share", null, null,
				before.percent(lane) + "%", after.percent(lane) + "%", author.by(), author.reason());
	}

	/**
	 * Creates the entry for a direct change of a znode.
	 * @param action the kind of change
	 * @param path the path of the znode
	 * @param author the author of the change
	 * @return the entry
	 */
	public static ChangeLogEntry ofZnode(Action action, String path, Author author) {
		return new ChangeLogEntry(Area.ZNODE, action, path, null, null, null, null, null, null, author.by(),
				author.reason());
	}

	/**
	 * Truncates a value that is longer than 100 characters, and appends an ellipsis.
	 * @param value the value, or {@code null}
	 * @return the truncated value, or the given value if it is short enough or
	 * {@code null}
	 */
	public static @Nullable String truncate(@Nullable String value) {
		if (value == null || value.length() <= MAX_VALUE_LENGTH) {
			return value;
		}
		// Do not split a surrogate pair.
		int end = MAX_VALUE_LENGTH;
		if (Character.isHighSurrogate(value.charAt(end - 1))) {
			end--;
		}
		return value.substring(0, end) + "…";
	}

	/**
	 * The kind of object that was changed.
	 */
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

	/**
	 * The kind of change.
	 */
	public enum Action {

		/**
		 * The object was created.
		 */
		CREATED,

		/**
		 * The object was modified.
		 */
		CHANGED,

		/**
		 * The object was deleted.
		 */
		DELETED

	}

}
