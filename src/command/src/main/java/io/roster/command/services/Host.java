package io.roster.command.services;

import java.net.HttpURLConnection;
import java.util.Map;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.terminal.Failure;
import org.jspecify.annotations.Nullable;

/**
 * The host that {@code --host} names, and the requests for its instances.
 *
 * @param address the registered address of the instances, without a port
 */
public record Host(String address) {

	public Host {
		// In a URL, one or two dots would select another resource.
		if (address.matches("[\\s.]*")) {
			throw new Failure(Failure.USAGE, "--host needs an address such as 10.1.2.3, but is '" + address + "'");
		}
	}

	/** Requests the instances of the host. */
	public Api.Response read(Api api) {
		String path = Api.path("/hosts/%s", this.address);
		Api.Response response = api.read(path);
		if (response.status() != HttpURLConnection.HTTP_NOT_FOUND) {
			return response;
		}
		// A 404 response does not show whether it is stale, so ask a server that has
		// current data.
		api.get(Api.PROBE);
		return api.read(path);
	}

	/** Requests the latest events of the host's instances, and its absent instances. */
	public JsonObject readHistory(Api api) {
		return api.read(Api.path("/hosts/%s/history", this.address)).requireSuccess();
	}

	/**
	 * Sends a request that changes the instances of the host.
	 * @param action {@code drain} or {@code undrain}
	 * @param fingerprint identifies the dry run that must still apply, if any
	 */
	Api.Response change(Api api, String action, @Nullable String fingerprint, Map<String, ?> body) {
		String condition = (fingerprint != null) ? Api.path("?fingerprint=%s", fingerprint) : "";
		return api.call("POST", Api.path("/hosts/%s/%s", this.address, action) + condition, body, Map.of());
	}

}
