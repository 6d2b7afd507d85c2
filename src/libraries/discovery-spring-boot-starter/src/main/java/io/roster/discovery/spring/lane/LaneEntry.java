package io.roster.discovery.spring.lane;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Subscription;
import io.roster.discovery.lane.Baggage;
import io.roster.discovery.lane.Shares;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/** Decides the lane of a request that the application serves. */
final class LaneEntry implements AutoCloseable {

	private final @Nullable String own;

	private final LaneProperties.Entry properties;

	private final Set<String> allowed;

	/** Only a gateway has one. */
	private final @Nullable Mirror mirror;

	/** Gateways begin at different numbers, so that their first requests are no rule. */
	private final AtomicLong requests = new AtomicLong(ThreadLocalRandom.current().nextLong());

	private volatile Shares shares = Shares.NONE;

	LaneEntry(LaneProperties properties, boolean isGateway, Coordination coordination) {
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
	 * @param baggage the lines of its header
	 * @param headers finds a header by its name
	 * @param cookies finds the value of a cookie by its name
	 */
	Decision decide(List<String> baggage, Function<String, @Nullable String> headers,
			Function<String, @Nullable String> cookies) {
		String asked = Baggage.lane(baggage);
		String lane = (asked != null && isAllowed(asked)) ? asked
				: (this.own != null) ? this.own : draw(headers, cookies);
		// A later hop may read a lane that is not valid here.
		boolean stays = Objects.equals(lane, asked) && (this.mirror == null || baggage.isEmpty());
		return new Decision(lane, stays ? null : Baggage.withLane(baggage, lane));
	}

	private boolean isAllowed(String lane) {
		return this.mirror == null || this.allowed.contains(lane) || this.allowed.contains(LaneProperties.Entry.ALL);
	}

	private @Nullable String draw(Function<String, @Nullable String> headers,
			Function<String, @Nullable String> cookies) {
		Shares now = this.shares;
		if (now.lanes().isEmpty()) {
			return null;
		}
		Optional<String> user = find(this.properties.stickyHeader(), headers)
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
	 * @param baggage the new lines of its header, {@code null} if they stay
	 */
	record Decision(@Nullable String lane, @Nullable List<String> baggage) {

	}

}
