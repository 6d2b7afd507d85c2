package io.roster.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

import io.roster.acceptance.cluster.PageCommands;
import org.yaml.snakeyaml.Yaml;

/**
 * The settings of each way to install Roster, read from the pages and from the files that
 * the pages name. Only the placeholders are filled in.
 */
final class PageSettings {

	private static final Pattern ARGUMENT = Pattern.compile("--(roster\\.\\S+)");

	/** The API key of the operator. */
	final String key = ApiKeys.random();

	/** The ZooKeeper password of Roster. */
	final String password = UUID.randomUUID().toString();

	/** The ZooKeeper password of the user {@code apps}. */
	final String applicationsPassword = UUID.randomUUID().toString();

	/** The configuration of the packages, without the comment signs of its settings. */
	String ofPackage() throws IOException {
		return filledIn(read("src/server/src/packages/application.yml").replaceAll("(?m)^#(?=\\w)", ""));
	}

	/** The arguments for each of three machines, but for the list of members. */
	List<String> ofThreeMachines() {
		return ARGUMENT.matcher(PageCommands.read("virtual-machines.md").block("Without the package", "--members"))
			.results()
			.map((argument) -> argument.group(1))
			.toList();
	}

	/** The API key and the users in secure.md, as {@code name=value}. */
	List<String> ofSecurePage() {
		PageCommands page = PageCommands.read("secure.md");
		return filledIn(page.block("HTTP: API keys and tokens", "api-keys").replace("=client", "=operator")
				+ page.block("ZooKeeper users", "clients[0]"))
			.lines()
			.toList();
	}

	/** TLS for ZooKeeper in tls.md, with the files in a folder. */
	List<String> ofTls(Path folder) {
		return PageCommands.read("tls.md")
			.block("TLS for ZooKeeper", "ssl.bundle")
			.replace("/etc/roster", folder.toString())
			.lines()
			.toList();
	}

	/**
	 * The variables of a service in compose.yaml after the steps of virtual-machines.md,
	 * as {@code NAME=value}.
	 */
	List<String> ofCompose(String service) throws IOException {
		String file = read("compose.yaml").replaceAll("(?m)^( +)#(?=[A-Z])", "$1")
			.replaceAll("(?<=ROSTER_ACCESS_APIKEYS_0_HASH: ).*", "\"HASH\"");
		Map<String, Map<String, Map<String, Map<String, Object>>>> compose = new Yaml().load(filledIn(file));
		return compose.getOrDefault("services", Map.of())
			.getOrDefault(service, Map.of())
			.getOrDefault("environment", Map.of())
			.entrySet()
			.stream()
			.map((variable) -> variable.getKey() + "=" + variable.getValue())
			.toList();
	}

	private String filledIn(String text) {
		return text.replaceAll("ANOTHER-[A-Z-]*PASSWORD", this.applicationsPassword)
			.replaceAll("(?<=[=\"])[A-Z-]*PASSWORD", this.password)
			.replaceAll("(?<=\")HASH|(?<=hash=).*", ApiKeys.sha256(this.key))
			.replace("\"SECRET", "\"" + ApiKeys.random().substring("rk_".length()));
	}

	private static String read(String file) throws IOException {
		return Files.readString(Repository.root().resolve(file));
	}

}
