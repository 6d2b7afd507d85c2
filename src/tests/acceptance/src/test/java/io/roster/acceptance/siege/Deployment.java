package io.roster.acceptance.siege;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.roster.acceptance.ApiKeys;
import io.roster.acceptance.Repository;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import io.roster.http.openapi.NullTypes;

/**
 * An ensemble of three members and the two services, each service a process with 256 MB
 * of heap that asks for credentials. The attacker has an API key for each role, and so
 * has a regular client.
 */
final class Deployment implements AutoCloseable {

	private static final int MEMBERS = 3;

	private static final Pattern WATCHES = Pattern.compile("Total watches:(\\d+)");

	private final Map<String, String> attackerKeys = new LinkedHashMap<>();

	private final String regularKey = ApiKeys.random();

	private final Path folder;

	private final LocalEnsemble ensemble;

	private final int dnsPort = FreePorts.next();

	private final RunningApplication lockService;

	private final RunningApplication registryServer;

	private Deployment(Path folder) {
		this.folder = folder;
		this.ensemble = LocalEnsemble.start(MEMBERS, folder, LocalEnsemble.FAST);
		Stream.of("viewer", "client", "operator").forEach((role) -> this.attackerKeys.put(role, ApiKeys.random()));
		this.lockService = launch("lock-service");
		this.registryServer = launch("registry-server", "roster.dns.port=" + this.dnsPort,
				"roster.checks.allow-loopback=true",
				"roster.console.lock-service=" + this.lockService.uri("").toString());
	}

	static Deployment start(Path folder) throws IOException {
		Deployment deployment = new Deployment(folder);
		try {
			deployment.services().forEach(RunningApplication::awaitReady);
			return deployment;
		}
		catch (RuntimeException | Error ex) {
			deployment.close();
			throw ex;
		}
	}

	private RunningApplication launch(String module, String... more) {
		Stream<String> keys = ApiKeys.properties(0, "regular", "client", this.regularKey);
		int number = 1;
		for (Map.Entry<String, String> key : this.attackerKeys.entrySet()) {
			keys = Stream.concat(keys,
					ApiKeys.properties(number++, "attacking-" + key.getKey(), key.getKey(), key.getValue()));
		}
		Stream<String> ensemble = Stream.of("spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString());
		return RunningApplication.launch(module, FreePorts.next(), this.folder,
				Stream.of(keys, ensemble, Stream.of(more)).flatMap((all) -> all).toArray(String[]::new));
	}

	List<RunningApplication> services() {
		return List.of(this.registryServer, this.lockService);
	}

	/** The services as a regular client calls them. */
	ApiClient registry() {
		return new ApiClient(this.registryServer, this.regularKey);
	}

	/** The services as a regular client calls them. */
	ApiClient locks() {
		return new ApiClient(this.lockService, this.regularKey);
	}

	int dnsPort() {
		return this.dnsPort;
	}

	/** registry-server as the attacker sees it. */
	Target registryTarget() {
		return target("registry-server", this.registryServer, HiddenCalls.all());
	}

	/** lock-service as the attacker sees it. */
	Target lockTarget() {
		return target("lock-service", this.lockService, List.of());
	}

	private Target target(String name, RunningApplication process, List<Operation> hidden) {
		ApiClient viewer = new ApiClient(process, Objects.requireNonNull(this.attackerKeys.get("viewer")));
		return new Target(name, process, this.attackerKeys,
				Stream
					.concat(Operation.of(NullTypes.readWithout(viewer.get("/v3/api-docs").json().toString())).stream(),
							hidden.stream())
					.toList());
	}

	/** How many watches all members keep. */
	long watches() throws IOException {
		long watches = 0;
		for (String member : this.ensemble.connectString().split(",")) {
			int port = Integer.parseInt(member.substring(member.lastIndexOf(':') + 1));
			try (Socket socket = RawHttp.connect(port)) {
				socket.getOutputStream().write("wchs".getBytes(StandardCharsets.US_ASCII));
				String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
				Matcher total = WATCHES.matcher(answer);
				if (!total.find()) {
					throw new IOException("wchs is answered: " + answer);
				}
				watches += Long.parseLong(total.group(1));
			}
		}
		return watches;
	}

	/** The logs stay in the build's folder. */
	@Override
	public void close() throws IOException {
		services().forEach(RunningApplication::close);
		this.ensemble.close();
		Path kept = Files.createDirectories(Repository.root().resolve("src/tests/acceptance/target/siege"));
		try (Stream<Path> files = Files.list(this.folder)) {
			for (Path log : files.filter((file) -> file.toString().endsWith(".log")).toList()) {
				Files.copy(log, kept.resolve(log.getFileName()), StandardCopyOption.REPLACE_EXISTING);
			}
		}
	}

}
