package io.roster.registry.ensemble.members;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.roster.coordination.Coordination;
import io.roster.ensemble.status.DataComparison;
import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberAddress;
import lombok.extern.slf4j.Slf4j;

import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/**
 * Looks for problems that the members' status does not show: certificates near their end,
 * and different data. Keeps the last result for the findings and the gauges.
 */
@Slf4j
@Component
class Inspection {

	static final Duration INTERVAL = Duration.ofSeconds(10);

	private final DataComparison comparison;

	private final CertificateSurvey certificateSurvey;

	private volatile List<PresentedCertificate> certificates = List.of();

	private volatile boolean dataDiffers;

	Inspection(Environment environment, SslBundles bundles, MeterRegistry meters, Coordination coordination) {
		this.comparison = new DataComparison(System::nanoTime, new EmptyWrites(coordination)::send);
		this.certificateSurvey = new CertificateSurvey(environment, bundles);
		Gauge.builder("roster.ensemble.diverged", () -> this.dataDiffers ? 1 : 0)
			.description("1 while the data of the members differs")
			.register(meters);
		Gauge.builder("roster.certificates.expiring", () -> certificateFindings().size())
			.description("Certificates in use that expire soon or have expired")
			.register(meters);
	}

	/** Queries the members and the servers, which can block for several seconds. */
	void run(EnsembleStatus status, MemberSurvey members) {
		boolean differs = this.comparison.differs(status, MemberSurvey.TIMEOUT, members.tls());
		if (differs && !this.dataDiffers) {
			log.warn("The data of the ZooKeeper members differs. See 'A member has missed writes' in 'Operate Roster'");
		}
		this.dataDiffers = differs;
		Map<MemberAddress, String> names = new LinkedHashMap<>();
		status.members().forEach((member) -> names.put(member.address(), members.displayAddress(member)));
		this.certificates = this.certificateSurvey.query(names);
	}

	/** Adds the findings of the last run, before others of the same severity. */
	EnsembleView addFindings(EnsembleView view) {
		List<EnsembleFinding> findings = new ArrayList<>(certificateFindings());
		if (this.dataDiffers) {
			findings.add(FindingType.DATA_DIFFERS.toFinding(Map.of()));
		}
		findings.addAll(view.findings());
		findings.sort(Comparator.comparing(EnsembleFinding::level));
		return new EnsembleView(view.quorum(), view.members(), findings);
	}

	boolean hasExpiredCertificate() {
		return this.certificates.stream().anyMatch((certificate) -> certificate.end().isBefore(Instant.now()));
	}

	private List<EnsembleFinding> certificateFindings() {
		return this.certificates.stream()
			.flatMap((certificate) -> certificate.finding(Instant.now()).stream())
			.toList();
	}

}
