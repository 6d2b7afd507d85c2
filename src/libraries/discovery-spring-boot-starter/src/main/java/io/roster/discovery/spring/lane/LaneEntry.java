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

/** Decides the lane of a request that the application serves. */
final class LaneEntry implements AutoCloseable {

	/** Tracing makes baggage of this header, if it is among its remote fields. */
	static final String FIELD = "lane";

	/** Whether a value of {@link #FIELD} could move a request into a lane. */
	private final Predicate<String> becomesLane;

	private final @Nullable String own;

	private final LaneProperties.Entry properties;

	private final Set<String> allowed;

	/** Only a gateway has one. */
	private final @Nullable Mirror mirror;

	/** Gateways begin at different numbers, so that their first requests are no rule. */
	private final AtomicLong requests = new AtomicLong(ThreadLocalRandom.current().nextLong());

	private volatile Shares shares = Shares.NONE;

	LaneEntry(LaneProperties properties, boolean isGateway, Coordination coordination, Predicate<String> becomesLane) {
		this.becomesLane = becomesLane;
		this.own = properties.ownLane();
		this.properties = properties.lanes();
		this.allowed = this.properties.allowedLanes();
		this.mirror = isGateway ? follow(coordination.mirror(Shares.PATH, MirrorOptions.withData())) : null;
	}

	private Mirror follow(Mirror mirror) {
		Subscription unused = mirror.subscribe((event) -> this.shares = Shares.in(mirror.snapshot()));
		return mirror;
	}

	/**
	 * Decides once for a request.
	 * @param headers finds the lines of a header by its name
	 * @param cookies finds the value of a cookie by its name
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

	private boolean isAllowed(String lane) {
		return this.mirror == null || this.allowed.contains(lane) || this.allowed.contains(LaneProperties.Entry.ALL);
	}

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
	 * Where a request goes.
	 *
	 * @param lane its lane, {@code null} for none
	 * @param headers the new lines of the headers that change; none removes a header
	 */
	record Decision(@Nullable String lane, Map<String, List<String>> headers) {

	}

}
