package io.roster.registry.shared.changes;

import java.util.Arrays;

import io.roster.registry.shared.secrets.SecretRule;
import org.jspecify.annotations.Nullable;

/**
 * The values of a property before and after a change, short enough for a line of a list.
 *
 * @param before the previous value, if any
 * @param value the new value, if any
 */
public record ShortValues(@Nullable String before, @Nullable String value) {

	/** The number of equal characters that an excerpt has before the difference. */
	private static final int CONTEXT_LENGTH = 30;

	/**
	 * Returns the beginnings of two values or, if these would look the same, the parts
	 * where the values begin to differ. Such a part is taken from the masked value,
	 * because a secret cannot be recognized without the text before it.
	 * @param key the name of the property
	 * @param before the whole previous value, if any
	 * @param value the whole new value, if any
	 * @return the short values
	 */
	public static ShortValues of(String key, @Nullable String before, @Nullable String value) {
		ShortValues beginnings = new ShortValues(ChangeLogEntry.truncate(before), ChangeLogEntry.truncate(value));
		if (before == null || value == null || !beginnings.lookEqual(key)) {
			return beginnings;
		}
		String maskedBefore = SecretRule.mask(key, before);
		String maskedValue = SecretRule.mask(key, value);
		int difference = Arrays.mismatch(maskedBefore.toCharArray(), maskedValue.toCharArray());
		if (difference <= 0) {
			return beginnings;
		}
		int start = startOfExcerpt(maskedValue.substring(0, difference));
		return new ShortValues(excerpt(maskedBefore, start), excerpt(maskedValue, start));
	}

	private boolean lookEqual(String key) {
		return this.before != null && this.value != null
				&& SecretRule.maskTruncated(key, this.before).equals(SecretRule.maskTruncated(key, this.value));
	}

	/** Begins after the last mask, because a reader gets nothing after the first one. */
	private static int startOfExcerpt(String common) {
		int lastMask = common.lastIndexOf(SecretRule.MASK);
		int afterMask = (lastMask < 0) ? 0 : lastMask + SecretRule.MASK.length();
		int start = Math.max(afterMask, common.length() - CONTEXT_LENGTH);
		boolean splitsPair = start > afterMask && Character.isLowSurrogate(common.charAt(start));
		return splitsPair ? start - 1 : start;
	}

	private static @Nullable String excerpt(String text, int start) {
		return ChangeLogEntry.truncate((start > 0) ? "…" + text.substring(start) : text);
	}

}
