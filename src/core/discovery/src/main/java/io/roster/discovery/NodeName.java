package io.roster.discovery;

import org.jspecify.annotations.Nullable;

/**
 * The name of a znode in the sequential layout, split into the service name and the
 * sequence number that ZooKeeper appended.
 * <p>
 * ZooKeeper formats its signed 32-bit counter as {@code %010d}
 * ({@code PrepRequestProcessor}), so the suffix has ten digits. After 2^31 creations, the
 * counter overflows to {@code -2147483648}. A minus sign that follows a name is therefore
 * part of the number if the ten digits after it start with 1 or 2:
 * {@code bike-0000000001} is number 1 of {@code bike-}, whereas {@code bike-2147483648}
 * is number -2147483648 of {@code bike}.
 *
 * @param service the name of the service, which is the whole znode name if there is no
 * such suffix
 * @param sequence the sequence number, or {@code null} if there is none
 */
public record NodeName(String service, @Nullable Integer sequence) {

	private static final int DIGITS = 10;

	/**
	 * Parses the name of a znode. Avoids a regular expression because mirrors call this
	 * method for every znode of every service.
	 * @param node the name of the znode, without its parent path
	 * @return the service and the sequence number, or the whole name without a number if
	 * there is no ten-digit suffix, nothing precedes it, or it does not fit into an
	 * {@code int}
	 */
	public static NodeName parse(String node) {
		int digitsStart = node.length() - DIGITS;
		if (digitsStart < 1 || !endsWithDigits(node, digitsStart)) {
			return new NodeName(node, null);
		}
		boolean negative = digitsStart > 1 && node.charAt(digitsStart - 1) == '-'
				&& "12".indexOf(node.charAt(digitsStart)) >= 0;
		int suffixStart = negative ? digitsStart - 1 : digitsStart;
		long number = Long.parseLong(node, suffixStart, node.length(), 10);
		boolean fitsInInt = number == (int) number;
		if (!fitsInInt) {
			return new NodeName(node, null);
		}
		return new NodeName(node.substring(0, suffixStart), (int) number);
	}

	private static boolean endsWithDigits(String node, int from) {
		for (int i = from; i < node.length(); i++) {
			if (node.charAt(i) < '0' || node.charAt(i) > '9') {
				return false;
			}
		}
		return true;
	}

}
