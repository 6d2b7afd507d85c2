package io.roster.testing;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.roster.config.ConfigZnodes;
import io.roster.config.spring.ImportedConfig;
import io.roster.discovery.ReportNode;
import io.roster.discovery.report.InstanceReport;
import io.roster.discovery.report.ReportOnConfig;
import io.roster.discovery.report.ReportOnConfig.Kind;
import io.roster.discovery.report.ReportOnConfig.Note;
import io.roster.discovery.report.ReportOnConfig.Refused;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.utils.ThreadUtils;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Pushes configuration values to the application under test, as {@code roster config set}
 * does. Inject this bean into a test that is annotated with {@link EmbeddedRoster}. The
 * application must set {@code spring.config.import=zookeeper:}. A value remains in effect
 * for all tests that share the application context.
 */
public final class TestConfig {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private static final Pattern MAP_KEY = Pattern.compile("\\[[^]]*]");

	private final CuratorFramework client;

	private final String contextPath;

	private final Optional<ImportedConfig> imported;

	/**
	 * Creates an instance for the given configuration znode.
	 * @param imported the application's imported configuration, which is used only to
	 * look up the logged reason for a rejected value
	 */
	TestConfig(CuratorFramework client, String contextPath, Optional<ImportedConfig> imported) {
		this.client = client;
		this.contextPath = contextPath;
		this.imported = imported;
	}

	/**
	 * Sets a property, and blocks until the application has applied the value.
	 * @param property the name of the property, such as {@code ride.price}
	 * @param value the new value
	 * @throws IllegalStateException if the application rejects the value, uses a
	 * different value, or does not respond within 30 s
	 */
	public void set(String property, String value) {
		push(property, value);
	}

	/**
	 * Deletes the pushed value of a property, if there is one, and blocks until the
	 * application has applied the change.
	 * @param property the name of the property, such as {@code ride.price}
	 * @throws IllegalStateException in the same cases as {@link #set}
	 */
	public void unset(String property) {
		push(property, null);
	}

	/**
	 * A {@code null} value deletes the property. Blocks until the application reports on
	 * the change.
	 */
	private void push(String property, @Nullable String value) {
		String name = toZnodeName(property);
		String path = this.contextPath + "/" + name;
		Optional<String> rejectionReason;
		try {
			for (String bucket : ReportNode.BUCKETS) {
				ZKPaths.mkdirs(this.client.getZookeeperClient().getZooKeeper(), bucket);
			}
			if (value != null) {
				this.client.create()
					.orSetData()
					.creatingParentsIfNeeded()
					.forPath(path, value.getBytes(StandardCharsets.UTF_8));
			}
			else {
				this.client.delete().quietly().forPath(path);
			}
			String changedPath = (value != null) ? path : this.contextPath;
			Stat stat = Objects.requireNonNullElseGet(this.client.checkExists().forPath(changedPath), Stat::new);
			long revision = Math.max(stat.getMzxid(), stat.getPzxid());
			rejectionReason = findRejectionReason(awaitReport(revision), ConfigZnodes.keyOf(name));
		}
		catch (Exception ex) {
			ThreadUtils.checkInterrupted(ex);
			throw new IllegalStateException(path + " was not pushed: " + ex.getMessage(), ex);
		}
		if (rejectionReason.isPresent()) {
			Optional<String> loggedReason = this.imported
				.flatMap((config) -> config.loggedReason(this.contextPath, name));
			String reason = loggedReason.orElse(rejectionReason.get());
			throw new IllegalStateException("The application did not apply " + property + ": " + reason);
		}
	}

	/**
	 * A slash outside of brackets stays, because {@code ride/price} means
	 * {@code ride.price}.
	 */
	private static String toZnodeName(String property) {
		return MAP_KEY.matcher(property)
			.replaceAll((key) -> Matcher.quoteReplacement(ConfigZnodes.nameOf(key.group())));
	}

	private Optional<String> findRejectionReason(ReportOnConfig report, String property) {
		for (Refused refused : report.refused()) {
			if (this.contextPath.equals(refused.context()) && property.equals(refused.property())) {
				return Optional.of(Objects.toString(refused.reason(), ""));
			}
		}
		for (Note note : report.notes()) {
			boolean usesDifferentValue = note.kind() == Kind.RESTART || note.kind() == Kind.OVERRIDDEN;
			if (usesDifferentValue && this.contextPath.equals(note.context()) && property.equals(note.property())) {
				return Optional.of(Objects.toString(note.reason(), ""));
			}
		}
		return Optional.empty();
	}

	private ReportOnConfig awaitReport(long revision) throws Exception {
		long start = System.nanoTime();
		while (System.nanoTime() - start < TIMEOUT.toNanos()) {
			for (String bucket : ReportNode.BUCKETS) {
				for (String name : this.client.getChildren().forPath(bucket)) {
					byte[] data = this.client.getData().forPath(bucket + "/" + name);
					if (InstanceReport.parse(data) instanceof ReportOnConfig report
							&& report.contexts().contains(this.contextPath) && report.revision() >= revision) {
						return report;
					}
				}
			}
			Thread.sleep(10);
		}
		throw new IllegalStateException(
				"the application has not read it. Does it have spring.config.import=zookeeper:?");
	}

}
