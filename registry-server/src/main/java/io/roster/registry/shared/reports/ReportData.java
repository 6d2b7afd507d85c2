package io.roster.registry.shared.reports;

import io.roster.discovery.report.InstanceReport;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * The parsed content of the znode of an instance report.
 *
 * @param path the path of the znode
 * @param stat the stat of the znode, which shows when it was written
 * @param report the report, or {@code null} if the znode was deleted or does not contain
 * a valid report
 */
public record ReportData(String path, Stat stat, @Nullable InstanceReport report) {

	/**
	 * Parses the data of a znode. Missing or invalid data results in a {@code null}
	 * report rather than an exception.
	 */
	public static ReportData parse(String path, Stat stat, byte @Nullable [] data) {
		return new ReportData(path, stat, InstanceReport.parse(data));
	}

}
