package io.roster.http.access;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.source.JWKSetBasedJWKSource;
import com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.proc.ConfigurableJWTProcessor;
import io.roster.coordination.thread.TaskThread;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.security.oauth2.server.resource.autoconfigure.JwkSetUriJwtDecoderBuilderCustomizer;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder.JwkSetUriJwtDecoderBuilder;

/**
 * Keeps the issuer's signing keys usable during an outage. Nimbus caches the keys for a
 * long time, and a background thread replaces them often. So a token with a known key
 * never waits for the issuer, and a withdrawn key soon stops working.
 * <p>
 * Nimbus's outage tolerance is not used, because it returns the known keys only after a
 * request has waited for the fetch to fail, which can take longer than a lease.
 */
final class SigningKeys implements JwkSetUriJwtDecoderBuilderCustomizer, AutoCloseable {

	static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);

	static final Duration MAX_AGE = Duration.ofHours(12);

	/** How long a token with an unknown key waits for the fetch of another thread. */
	private static final Duration MAX_WAIT = Duration.ofSeconds(2);

	private static final Logger log = LoggerFactory.getLogger(SigningKeys.class);

	private final boolean anyAlgorithm;

	private final Duration refreshInterval;

	private final Duration maxAge;

	private final TaskThread refresher = new TaskThread("roster-signing-keys");

	private final AtomicBoolean refreshFails = new AtomicBoolean();

	/**
	 * Creates the customizer and starts its thread.
	 * @param anyAlgorithm whether to accept every algorithm that fits a current key of
	 * the issuer, and not only the decoder's algorithms
	 * @param refreshInterval the pause between two fetches of the keys
	 * @param maxAge how long the keys stay usable after the last successful fetch
	 */
	SigningKeys(boolean anyAlgorithm, Duration refreshInterval, Duration maxAge) {
		this.anyAlgorithm = anyAlgorithm;
		this.refreshInterval = refreshInterval;
		this.maxAge = maxAge;
	}

	@Override
	public void customize(JwkSetUriJwtDecoderBuilder decoder) {
		if (this.anyAlgorithm) {
			decoder.jwsAlgorithms((accepted) -> accepted.addAll(List.of(SignatureAlgorithm.values())));
		}
		decoder.jwtProcessorCustomizer(this::cacheKeys);
	}

	private void cacheKeys(ConfigurableJWTProcessor<SecurityContext> processor) {
		JWSVerificationKeySelector<SecurityContext> selector = (JWSVerificationKeySelector<SecurityContext>) processor
			.getJWSKeySelector();
		JWKSource<SecurityContext> keys = JWKSourceBuilder.create(keySetSource(selector.getJWKSource()))
			.cache(this.maxAge.toMillis(), MAX_WAIT.toMillis())
			// Nimbus's own schedule ends with the first failure.
			.refreshAheadCache(false)
			// Foreign tokens would use up the limit, and delay a new key of the issuer.
			.rateLimited(false)
			.build();
		Set<JWSAlgorithm> algorithms = JWSAlgorithm.Family.SIGNATURE.stream()
			.filter(selector::isAllowed)
			.collect(Collectors.toSet());
		processor.setJWSKeySelector(new JWSVerificationKeySelector<>(algorithms, keys));
		// The first token causes the first fetch.
		Duration interval = this.refreshInterval;
		this.refresher.runAfter(interval, () -> this.refresher.repeat(() -> refresh(keys), interval));
	}

	private void refresh(JWKSource<SecurityContext> keys) {
		try {
			keySetSource(keys).getJWKSet(JWKSetCacheRefreshEvaluator.forceRefresh(), System.currentTimeMillis(), null);
			if (this.refreshFails.compareAndSet(true, false)) {
				log.info("The keys of the token issuer are refreshed again.");
			}
		}
		catch (KeySourceException ex) {
			if (this.refreshFails.compareAndSet(false, true)) {
				log.warn("The keys of the token issuer cannot be refreshed. Known keys stay usable for {} hours.",
						this.maxAge.toHours(), ex);
			}
		}
	}

	private static JWKSetSource<SecurityContext> keySetSource(JWKSource<SecurityContext> keys) {
		return ((JWKSetBasedJWKSource<SecurityContext>) keys).getJWKSetSource();
	}

	@Override
	public void close() {
		this.refresher.close();
	}

}
