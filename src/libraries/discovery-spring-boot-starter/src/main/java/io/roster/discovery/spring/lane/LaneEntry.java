package io.roster.discovery.spring.lane;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Subscription;
import io.roster.discovery.lane.Baggage;
import io.roster.discovery.lane.Shares;
import org.jspecify.annotations.Nullable;

import org.springframework.util.CollectionUtils;
import org.springframework.util.StringUtils;

/**
 * Determines the lane of an incoming request.
 */
final class LaneEntry implements AutoCloseable {

	/**
	 * The name of a header that tracing converts to baggage if it is configured as a
	 * remote field.
	 */
	static final String FIELD = "lane";

	/**
	 * Tests whether a value of the {@link #FIELD} header could move a request into a
	 * lane.
	 */
	private final Predicate<String> becomesLane;

	private final @Nullable String own;

	private final LaneProperties.Entry properties;

	private final Set<String> allowed;

	/**
	 * The mirror of the lanes' traffic shares, or {@code null} if this application is not
	 * a gateway.
	 */
	private final @Nullable Mirror mirror;

	/**
	 * The request counter for splitting traffic. Starts at a random value, so that
	 * gateways do not all assign their first requests alike.
	 */
	private final AtomicLong requests = new AtomicLong(ThreadLocalRandom.current().nextLong());

	private volatile Shares shares = Shares.NONE;

	LaneEntry(LaneProperties properties, boolean isGateway, Coordination coordination, Predicate<String> becomesLane) {
		this.becomesLane = becomesLane;
		this.own = properties.ownLane();
		this.properties = properties.lanes();
		this.allowed = this.properties.allowedLanes();
		this.mirror = isGateway ? follow(coordination.mirror(Shares.PATH, MirrorOptions.withData())) : null;
	}

	/**
	 * Subscribes to the mirror to keep the traffic shares up to date, and returns the
	 * mirror.
	 */
	private Mirror follow(Mirror mirror) {
		Subscription unused = mirror.subscribe((event) -> this.shares = Shares.in(mirror.snapshot()));
		return mirror;
	}

	/**
	 * Determines the lane of a request, and the header changes that make the request
	 * consistent with that lane. Must be called only once per request.
	 * @param headers a function that returns the values of a header
	 * @param cookies a function that returns the value of a cookie
	 */
	Decision decide(Function<String, List<String>> headers, Function<String, @Nullable String> cookies) {
		List<String> baggage = headers.apply(Baggage.HEADER);
		String asked = Baggage.lane(baggage);
		String lane = (asked != null && isAllowed(asked)) ? asked
				: (this.own != null) ? this.own : draw(headers, cookies);
		Map<String, List<String>> corrected = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		// A later hop may read a lane that is not valid here.
		if (!Objects.equals(lane, asked) || (this.mirror != null && !baggage.isEmpty())) {
			corrected.put(Baggage.HEADER, Baggage.withLane(baggage, lane));
		}
		List<String> field = new ArrayList<>(headers.apply(FIELD));
		if (field.removeIf((value) -> !value.equals(lane) && this.becomesLane.test(value))) {
			corrected.put(FIELD, field);
		}
		return new Decision(lane, corrected);
	}

	/**
	 * Returns whether a request may ask for the given lane. Only gateways restrict lanes.
	 */
	private boolean isAllowed(String lane) {
		return this.mirror == null || this.allowed.contains(lane) || this.allowed.contains(LaneProperties.Entry.ALL);
	}

	/**
	 * Assigns a lane according to the traffic shares: per user if the sticky header or
	 * cookie is present, and otherwise per request.
	 * @return the lane, or {@code null} for the normal instances
	 */
	private @Nullable String draw(Function<String, List<String>> headers, Function<String, @Nullable String> cookies) {
		Shares now = this.shares;
		if (now.lanes().isEmpty()) {
			return null;
		}
		Optional<String> user = find(this.properties.stickyHeader(),
				(name) -> CollectionUtils.firstElement(headers.apply(name)))
			.or(() -> find(this.properties.stickyCookie(), cookies));
		return user.isPresent() ? now.ofUser(user.get()) : now.ofRequest(this.requests.incrementAndGet());
	}

	private static Optional<String> find(@Nullable String name, Function<String, @Nullable String> values) {
		return Optional.ofNullable(StringUtils.hasText(name) ? values.apply(name.strip()) : null)
			.filter(StringUtils::hasText);
	}

	@Override
	public void close() {
		if (this.mirror != null) {
			this.mirror.close();
		}
	}

	/**
	 * The lane that was determined for a request.
	 *
	 * @param lane the lane, or {@code null} for none
	 * @param headers the new values of the headers to change; an empty list removes the
	 * header
	 */
	record Decision(@Nullable String lane, Map<String, List<String>> headers) {

	}

}
