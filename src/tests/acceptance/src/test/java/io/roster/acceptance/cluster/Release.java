package io.roster.acceptance.cluster;

import java.util.Map;
import java.util.stream.Collectors;

/**
 * The chart's release in the namespace of the run, by the program {@code helm}. All calls
 * block until it is ready, or until the timeout has passed.
 */
final class Release {

	/** Names of Services are those of the contract in a release of this name. */
	static final String NAME = "roster";

	private static final String CHART = "helm/roster";

	private final Operator operator;

	private final Settings settings;

	Release(Settings settings, Cluster cluster) {
		this.operator = new Operator(settings, cluster.version());
		this.settings = settings;
	}

	void install(Map<String, Object> values) {
		install(CHART, values);
	}

	void install(String chart, Map<String, Object> values) {
		helm("install", chart + " --wait" + this.settings.valueOptions() + options(values));
	}

	/** Upgrades to these values, and the defaults of the chart. */
	void upgrade(Map<String, Object> values) {
		helm("upgrade", CHART + " --wait" + this.settings.valueOptions() + options(values));
	}

	/** Upgrades as the page says: the other values stay. */
	void up(Map<String, Object> values) {
		this.operator.run("up" + options(values));
	}

	/** Goes back to the revision before. */
	void rollback() {
		helm("rollback", "--wait");
	}

	void test() {
		helm("test", "");
	}

	void uninstall() {
		helm("uninstall", "");
	}

	String helmVersion() {
		return this.operator.run("helm version --short").strip();
	}

	private void helm(String command, String arguments) {
		this.operator.run("helm %s %s %s -n roster --timeout %ds".formatted(command, NAME, arguments,
				this.settings.timeout().toSeconds()));
	}

	private static String options(Map<String, Object> values) {
		return values.entrySet().stream().map(" --set '%s'"::formatted).collect(Collectors.joining());
	}

}
