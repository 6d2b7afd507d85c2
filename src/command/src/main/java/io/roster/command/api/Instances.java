package io.roster.command.api;

import java.util.List;
import java.util.Locale;

import com.grack.nanojson.JsonObject;
import io.roster.command.terminal.Failure;

/**
 * Utility methods for displaying and finding the service instances in a response.
 */
public final class Instances {

	private Instances() {
	}

	/**
	 * Returns an instance's address and port, such as {@code 10.1.2.3:8080}, or its id if
	 * it has no address. An IPv6 address is enclosed in brackets.
	 */
	public static String address(JsonObject instance) {
		String address = instance.getString("address");
		if (address == null) {
			return instance.getString("id");
		}
		String host = address.contains(":") ? "[" + address + "]" : address;
		return host + ":" + instance.getInt("port");
	}

	/**
	 * Returns whether an instance is registered and receives requests: its status is UP
	 * and it is not suspect (still listed although its znode is gone).
	 */
	public static boolean isUp(JsonObject instance) {
		return "UP".equals(instance.getString("status")) && !instance.getBoolean("suspect");
	}

	/**
	 * Finds an instance by its id, its address with the port, or its address alone,
	 * ignoring case.
	 * @param service the name of the service, used only in error messages
	 * @throws Failure if none or several match
	 */
	public static JsonObject find(List<JsonObject> all, String service, String instance) {
		if (all.isEmpty()) {
			throw new Failure(Failure.REFUSED, "the service " + service + " has no instances. See: roster services");
		}
		String wanted = instance.strip().toLowerCase(Locale.ROOT);
		List<JsonObject> found = all.stream().filter((candidate) -> hasIdOrAddress(candidate, wanted)).toList();
		if (found.size() != 1) {
			String quantity = found.isEmpty() ? "none" : "several";
			String verb = found.isEmpty() ? "is" : "are";
			List<String> addresses = all.stream().map(Instances::address).sorted().limit(10).toList();
			throw new Failure(Failure.REFUSED, "%s of the instances of %s %s '%s'. They are: %s".formatted(quantity,
					service, verb, instance, String.join(", ", addresses)));
		}
		return found.get(0);
	}

	private static boolean hasIdOrAddress(JsonObject instance, String lowerCaseName) {
		return lowerCaseName.equals(instance.getString("id").toLowerCase(Locale.ROOT))
				|| lowerCaseName.equals(address(instance).toLowerCase(Locale.ROOT))
				|| lowerCaseName.equals(String.valueOf(instance.getString("address")).toLowerCase(Locale.ROOT));
	}

}
