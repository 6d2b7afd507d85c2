package io.roster.registry.shared.reports;

import io.roster.discovery.report.InstanceReport;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * The znode of a report.
 *
 * @param path the znode
 * @param stat when it was written
 * @param report {@code null} if the znode is deleted, or its data is not a report
 */
public record ReportData(String path, Stat stat, @Nullable InstanceReport report) {

	/** Accepts any data. */
	public static ReportData parse(String path, Stat stat, byte @Nullable [] data) {
		return new ReportData(path, stat, InstanceReport.parse(data));
	}

}
