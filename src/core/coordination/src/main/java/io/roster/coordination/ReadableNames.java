package io.roster.coordination;

import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.Arrays;
import java.util.Set;

/**
 * Names that people can tell apart. ZooKeeper takes names that look alike and are two:
 * one with an invisible character in it, or with the accents of its letters written
 * apart. What registers or locks under a name that another one only seems to use is found
 * by nobody, or excludes nobody.
 */
public final class ReadableNames {

	/** Letters, marks and symbols that show nothing: Unicode has no category for them. */
	private static final Set<Integer> BLANK = Set.of(0x034F, 0x115F, 0x1160, 0x17B4, 0x17B5, 0x180B, 0x180C, 0x180D,
			0x180F, 0x2065, 0x2800, 0x3164, 0xFFA0);

	private static final int FIRST_VARIATION = 0xFE00;

	private static final int LAST_VARIATION = 0xFE0F;

	private ReadableNames() {
	}

	/**
	 * Checks a name: no invisible character, no space at an end, and Unicode's
	 * normalization form C, so that a letter with an accent has one spelling.
	 * @param what what the name is, the subject of the refusal
	 * @param name the name
	 * @throws IllegalArgumentException with a sentence that names the character
	 */
	public static void check(String what, String name) {
		if (isPlain(name)) {
			return;
		}
		for (int i = 0; i < name.length(); i += Character.charCount(name.codePointAt(i))) {
			int character = name.codePointAt(i);
			boolean atAnEnd = i == 0 || i == name.length() - 1;
			if (!isVisible(character) && (character != ' ' || atAnEnd)) {
				throw new IllegalArgumentException("%s must not have the invisible character %s at position %d"
					.formatted(what, describe(character), i + 1));
			}
		}
		String composed = Normalizer.normalize(name, Form.NFC);
		if (!composed.equals(name)) {
			int i = Arrays.mismatch(composed.toCharArray(), name.toCharArray());
			throw new IllegalArgumentException("%s must be in Unicode's form NFC: %s at position %d, and not %s"
				.formatted(what, describe(composed, i), i + 1, describe(name, i)));
		}
	}

	/** Nearly all names are, and Unicode's tables take longer. */
	private static boolean isPlain(String name) {
		return name.chars().allMatch((character) -> character > ' ' && character < 0x7F);
	}

	/**
	 * Whether a character can be seen. A space cannot, nor what changes the direction of
	 * the text around it.
	 * @param character a code point
	 * @return whether it shows something
	 */
	public static boolean isVisible(int character) {
		return switch (Character.getType(character)) {
			case Character.CONTROL, Character.FORMAT, Character.SURROGATE, Character.PRIVATE_USE,
					Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR, Character.SPACE_SEPARATOR ->
				false;
			default -> !BLANK.contains(character) && (character < FIRST_VARIATION || character > LAST_VARIATION);
		};
	}

	private static String describe(String name, int at) {
		return (at < name.length()) ? describe(name.codePointAt(at)) : "nothing";
	}

	private static String describe(int character) {
		return "U+%04X (%s)".formatted(character, Character.getName(character));
	}

}
