package io.roster.registry.shared.findings;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.roster.discovery.directory.Directory;
import io.roster.http.stream.WriterThreads;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;
import org.springframework.web.ErrorResponse;

/**
 * Collects the findings of all sources. The sources run in parallel, because some of them
 * wait for other processes.
 */
@Slf4j
@Component
@RequiredArgsConstructor
public class Findings {

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	private final List<FindingSource> sources;

	private final Directory directory;

	private final WriterThreads threads;

	public List<FindingSource> sources() {
		return this.sources;
	}

	/** Inspects all parts. Blocks until each has a result, or has timed out. */
	FindingsView current(@Nullable String authorization) {
		boolean isLoaded = this.directory.loaded();
		List<CompletableFuture<PartReport>> reports = this.sources.stream()
			.map((source) -> inspect(source, authorization))
			.toList();
		return merge(reports.stream().map(CompletableFuture::join).toList(), isLoaded);
	}

	/** Inspects one part in another thread. The future never fails. */
	public CompletableFuture<PartReport> inspect(FindingSource source, @Nullable String authorization) {
		if (!this.directory.loaded() && !source.worksWithoutData()) {
			return CompletableFuture.completedFuture(emptyReport(source));
		}
		return CompletableFuture.supplyAsync(() -> run(source, authorization), this.threads::execute)
			.completeOnTimeout(unread(emptyReport(source), source, "the check has timed out."), TIMEOUT.toMillis(),
					TimeUnit.MILLISECONDS);
	}

	private static PartReport emptyReport(FindingSource source) {
		PartReport report = new PartReport();
		String topic = source.topic();
		if (topic != null) {
			report.summarize(topic, "unknown");
		}
		return report;
	}

	private static PartReport run(FindingSource source, @Nullable String authorization) {
		PartReport report = emptyReport(source);
		try {
			source.inspect(report, authorization);
			return report;
		}
		catch (RuntimeException ex) {
			log.debug("{} is unknown", source.question(), ex);
			String reason = (ex instanceof ErrorResponse problem) ? problem.getBody().getDetail() : null;
			return unread(report, source, (reason != null) ? reason : ex.toString());
		}
	}

	/** Monitoring would take the lack of a warning to mean that the part works. */
	private static PartReport unread(PartReport report, FindingSource source, String reason) {
		report.addUnread(Finding.of(Kind.UNREAD, "", source.question() + " is unknown: " + reason));
		return report;
	}

	/** Combines the reports, which must be in the order of their sources. */
	public FindingsView merge(List<PartReport> reports) {
		return merge(reports, this.directory.loaded());
	}

	private FindingsView merge(List<PartReport> reports, boolean isLoaded) {
		List<Finding> findings = new ArrayList<>();
		Map<String, String> summary = new LinkedHashMap<>();
		for (PartReport report : reports) {
			findings.addAll(report.findings());
			summary.putAll(report.summary);
		}
		reports.forEach((report) -> findings.removeIf((finding) -> report.explained.contains(finding.kind())));
		boolean isStale = !isLoaded || this.directory.stale();
		Duration age = (isLoaded && isStale) ? this.directory.age() : Duration.ZERO;
		if (isStale) {
			findings.add(isLoaded ? staleData(age) : noData());
		}
		findings.sort(Comparator.comparing(Finding::level).thenComparing(Finding::kind));
		boolean isIncomplete = !isLoaded || reports.stream().anyMatch((report) -> report.incomplete);
		return new FindingsView(findings, summary, isIncomplete, isLoaded, isStale, age.toMillis());
	}

	private static Finding staleData(Duration age) {
		String text = "The server has not heard from ZooKeeper for %s. It shows its last lists."
			.formatted(Sentences.duration(age));
		return Finding.of(Kind.STALE, "", text).with("spanMs", age.toMillis());
	}

	private static Finding noData() {
		return Finding.of(Kind.UNLOADED, "",
				"The server has not read its data from ZooKeeper yet. Services and locks are unknown.");
	}

}
