package io.roster.registry.ensemble.members;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * A certificate that is in use.
 *
 * @param subject the name in the certificate
 * @param place the address that presents the certificate, or the property that selects it
 * @param start the start of the validity
 * @param end the end of the validity
 */
record PresentedCertificate(String subject, String place, Instant start, Instant end) {

	private static final Duration NOTICE_PERIOD = Duration.ofDays(14);

	static PresentedCertificate of(X509Certificate certificate, String place) {
		return new PresentedCertificate(certificate.getSubjectX500Principal().getName(), place,
				certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant());
	}

	/**
	 * Returns a finding if less than 14 days and less than a tenth of the lifetime are
	 * left. Short-lived certificates thus cause none while they are renewed in time.
	 */
	Optional<EnsembleFinding> finding(Instant now) {
		Duration left = Duration.between(now, this.end);
		Duration tenth = Duration.between(this.start, this.end).dividedBy(10);
		if (left.compareTo(NOTICE_PERIOD) >= 0 || left.compareTo(tenth) >= 0) {
			return Optional.empty();
		}
		FindingType type = left.isNegative() ? FindingType.CERTIFICATE_EXPIRED : FindingType.CERTIFICATE_EXPIRES;
		return Optional
			.of(type.toFinding(Map.of("subject", this.subject, "place", this.place, "date", this.end.toString())));
	}

}
