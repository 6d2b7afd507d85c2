package io.roster.command.services;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.subcommand.Subcommand;
import picocli.CommandLine.Command;

/**
 * The {@code roster hosts} command, which lists the hosts and shows which are drained.
 */
@Command(name = "hosts", description = "List the hosts, with their instances, and who has drained them.",
		footer = "ABSENT counts the instances that have expired with the status of an operator. "
				+ "They return with this status, unless 'roster undrain --host' clears it.")
public final class HostsCommand extends Subcommand implements Callable<Integer> {

	@Override
	public Integer call() {
		JsonObject list = createApi().read("/hosts").requireSuccess();
		List<List<String>> rows = new ArrayList<>();
		rows.add(List.of("HOST", "INSTANCES", "UP", "ABSENT", "STATUS", "SET BY"));
		for (JsonObject host : AddressOrder.sorted(Api.entries(list, "hosts"), "host")) {
			String settings = Api.entries(host, "statusSettings")
				.stream()
				.map(HostReport::describeSetting)
				.collect(Collectors.joining(", "));
			rows.add(List.of(describeName(host), Integer.toString(host.getInt("instances")),
					Integer.toString(host.getInt("up")), Integer.toString(host.getInt("absent")),
					host.getString("status"), settings));
		}
		terminal().printJson(list);
		terminal().printTable(rows);
		return exitCodeAfter(list, terminal().isJson);
	}

	private static String describeName(JsonObject host) {
		List<String> ipAddresses = host.getArray("ipAddresses").stream().map(String::valueOf).toList();
		String name = host.getString("host");
		return ipAddresses.isEmpty() ? name : name + " (" + String.join(", ", ipAddresses) + ")";
	}

}
