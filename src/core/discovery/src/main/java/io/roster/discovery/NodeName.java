package io.roster.discovery;

import org.jspecify.annotations.Nullable;

/**
 * The two parts of the name of a znode in the sequential layout: the service, and the
 * number that the ensemble appended.
 * <p>
 * ZooKeeper writes its signed 32-bit counter as {@code %010d}
 * ({@code PrepRequestProcessor}), so the suffix is ten digits. After 2^31 creates the
 * counter goes on at {@code -2147483648}: a minus sign belongs to the number when the ten
 * digits behind it do not start with a zero, so that {@code bike-0000000001} is number 1
 * of {@code bike-} and {@code bike-2147483648} is number -2147483648 of {@code bike}. A
 * name without such a suffix is a service as a whole.
 */
public record NodeName(String service, @Nullable Integer sequence) {

	private static final int DIGITS = 10;

	/**
	 * Reads a name. Mirrors do so for every node of all services, so this is no regular
	 * expression.
	 */
	public static NodeName parse(String node) {
		int digits = node.length() - DIGITS;
		if (digits < 1 || !endsWithDigits(node, digits)) {
			return new NodeName(node, null);
		}
		boolean negative = digits > 1 && node.charAt(digits - 1) == '-' && "12".indexOf(node.charAt(digits)) >= 0;
		int suffix = negative ? digits - 1 : digits;
		long number = Long.parseLong(node, suffix, node.length(), 10);
		return (number == (int) number) ? new NodeName(node.substring(0, suffix), (int) number)
				: new NodeName(node, null);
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
