package io.roster.discovery.report;

/**
 * A stored value that a reported reason repeats in single quotation marks.
 *
 * @param context the znode below which the property is stored
 * @param property the name of the property
 * @param text the value as the reason has it, without the quotation marks
 */
public record QuotedValue(String context, String property, String text) {

	/** The maximum number of values that are listed for one reason. */
	public static final int MAX_PER_REASON = 4;

}
