package io.roster.command.status;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

import com.grack.nanojson.JsonArray;
import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.api.JvmProxy;
import io.roster.command.subcommand.Subcommand;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/**
 * The {@code roster doctor} command, which diagnoses why this machine cannot work with
 * Roster.
 */
@Command(name = "doctor",
		description = "Check this machine, its connection, its credentials, and what is open. Run this first if something fails.")
public final class DoctorCommand extends Subcommand implements Callable<Integer> {

	private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofSeconds(5);

	private static final int CONNECT_TIMEOUT_MS = 3_000;

	private final JsonArray checks = new JsonArray();

	private boolean allPassed = true;

	@Override
	public Integer call() {
		checkHostName();
		for (URI url : roster().server().urls()) {
			String proxy = JvmProxy.addressFor(url);
			if (proxy != null) {
				// A direct connection would say nothing about the way that calls take.
				report(true, "note ", "Calls to " + url + " go through the proxy " + proxy + ".", null);
				checkServer(url);
			}
			else if (checkConnection(url)) {
				checkServer(url);
			}
		}
		terminal().printJson(this.checks);
		return this.allPassed ? 0 : Failure.REFUSED;
	}

	private void reportSuccess(String text) {
		report(true, terminal().green("ok  "), text, null);
	}

	private void reportFailure(String text, String advice) {
		this.allPassed = false;
		report(false, terminal().red("BAD "), text, advice);
	}

	private JsonObject report(boolean passed, String label, String text, @Nullable String advice) {
		JsonObject check = new JsonObject();
		check.put("ok", passed);
		check.put("text", text);
		check.put("advice", advice);
		this.checks.add(check);
		terminal().print(label + Terminal.escape(text));
		if (advice != null) {
			terminal().print("    " + Terminal.escape(advice));
		}
		return check;
	}

	private void checkHostName() {
		try {
			InetAddress localHost = InetAddress.getLocalHost();
			reportSuccess("This machine is " + localHost.getHostName() + ", " + localHost.getHostAddress() + ".");
		}
		catch (UnknownHostException ex) {
			reportFailure("This machine cannot resolve its own name: " + ex.getMessage() + ".",
					"Add the name to /etc/hosts. Until then, applications may register a wrong address.");
		}
	}

	private boolean checkConnection(URI url) {
		int defaultPort = url.getScheme().equalsIgnoreCase("https") ? 443 : 80;
		int port = (url.getPort() >= 0) ? url.getPort() : defaultPort;
		try (Socket socket = new Socket()) {
			InetSocketAddress address = new InetSocketAddress(url.getHost().replaceAll("[\\[\\]]", ""), port);
			if (address.isUnresolved()) {
				reportFailure("The name " + url.getHost() + " is unknown.",
						"Check the address in --url or $ROSTER_URL, and the DNS of this machine.");
				return false;
			}
			socket.connect(address, CONNECT_TIMEOUT_MS);
			reportSuccess(url + " accepts connections.");
			return true;
		}
		catch (IOException ex) {
			reportFailure(url + " accepts no connection: " + ex.getMessage() + ".",
					"Is registry-server running, and does a firewall allow port " + port
							+ "? By default, it listens on its own machine only.");
			return false;
		}
	}

	private void checkServer(URI url) {
		Api api = roster().server().createApi(List.of(url), terminal());
		try {
			Api.Response caller = api.read("/caller");
			checkClock(caller.date());
			JsonObject identity = caller.requireSuccess();
			if (identity.getBoolean("credentials")) {
				reportSuccess("The server knows you as %s, with the role %s.".formatted(identity.getString("principal"),
						identity.getString("role")));
			}
			else {
				reportSuccess("The server needs no credentials.");
			}
			boolean sessionWorks = !api.read(Api.PROBE).isImpaired();
			EnsembleReport ensemble = new EnsembleReport(api.get("/ensemble"), sessionWorks);
			checkEnsemble(ensemble);
			if (!ensemble.isChrootMissing()) {
				checkLockService(api, sessionWorks);
			}
			checkAccess(api);
		}
		catch (Failure ex) {
			reportFailure(String.valueOf(ex.getMessage()), adviceFor(ex, url));
		}
	}

	private static String adviceFor(Failure failure, URI url) {
		if (JvmProxy.isNamedIn(String.valueOf(failure.getMessage()), url)) {
			return "Read the log of the proxy, or add -Dhttp.nonProxyHosts=" + url.getHost() + " to $JDK_JAVA_OPTIONS.";
		}
		return switch (failure.httpStatus()) {
			case HttpURLConnection.HTTP_UNAUTHORIZED, HttpURLConnection.HTTP_FORBIDDEN ->
				"An operator can make a key: see 'Secure Roster' in the documentation.";
			case HttpURLConnection.HTTP_BAD_REQUEST, HttpURLConnection.HTTP_NOT_FOUND ->
				"Check that --url or $ROSTER_URL is the address of registry-server, and check any proxy in between.";
			default -> (failure.httpStatus() == 0 && failure.exitCode() == Failure.REFUSED)
					? "Check --url or $ROSTER_URL, and --installation or $ROSTER_INSTALLATION."
					: "Read the log of the server.";
		};
	}

	/**
	 * The {@code date} is the server's time in epoch milliseconds, or 0 to skip the
	 * check.
	 */
	private void checkClock(long date) {
		Duration difference = Duration.ofMillis(date - System.currentTimeMillis()).abs();
		if (date == 0) {
			return;
		}
		if (difference.compareTo(MAX_CLOCK_DIFFERENCE) > 0) {
			reportFailure(
					"The clocks of this machine and of the server differ by " + Terminal.formatDuration(difference)
							+ ".",
					"Locks do not depend on clocks. Tokens, certificates and the times in logs do: synchronize both with NTP.");
		}
		else {
			reportSuccess("The clocks agree.");
		}
	}

	private void checkEnsemble(EnsembleReport report) {
		if (Boolean.TRUE.equals(report.quorum())) {
			reportSuccess("ZooKeeper has a quorum.");
		}
		for (EnsembleReport.Finding finding : report.findings()) {
			if (finding.isNotice()) {
				report(true, "note ", finding.detail(), finding.action());
			}
			else {
				reportFailure(finding.detail(), finding.action());
			}
		}
		boolean isExplained = report.findings().stream().anyMatch(EnsembleReport.Finding::isCritical);
		// The members may be healthy and still reject this server.
		if (!report.sessionWorks() && !isExplained) {
			reportFailure("The server has no current data from ZooKeeper.", "Read the log of the server.");
		}
	}

	private void checkLockService(Api api, boolean sessionWorks) {
		Api.Response response = api.read("/lock-service/locks");
		try {
			response.requireCurrent();
			reportSuccess("The lock service answers.");
		}
		catch (Failure ex) {
			if (!response.isImpaired()) {
				throw ex;
			}
			reportFailure("The lock service does not work: " + ex.getMessage(),
					sessionWorks ? "Check lock-service, and roster.console.lock-service of registry-server."
							: "First repair the connection to ZooKeeper.");
		}
	}

	private void checkAccess(Api api) {
		Api.Response response = api.read("/access");
		terminal().print("Access");
		if (response.status() != HttpURLConnection.HTTP_OK) {
			boolean isForbidden = response.status() == HttpURLConnection.HTTP_FORBIDDEN;
			String advice = isForbidden ? "Use the key of an operator." : "Read the log of the server.";
			report(true, "note ", "Access was not checked.", advice);
			return;
		}
		List<JsonObject> findings = Api.entries(response.requireSuccess(), "findings");
		if (findings.isEmpty()) {
			reportSuccess("The server finds nothing open. A separate lock-service warns only in its log.");
		}
		findings.forEach(this::reportAccessFinding);
	}

	private void reportAccessFinding(JsonObject finding) {
		boolean isNote = finding.getString("severity", "").equals("note");
		String label = isNote ? "note " : terminal().yellow("OPEN ");
		JsonObject check = report(isNote, label, finding.getString("detail"), finding.getString("action"));
		check.put("access", finding.getString("code"));
	}

}
