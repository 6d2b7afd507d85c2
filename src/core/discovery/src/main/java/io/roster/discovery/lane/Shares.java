package io.roster.discovery.lane;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.roster.coordination.Snapshot;
import org.jspecify.annotations.Nullable;

/**
 * Which part of the requests enters each lane at a gateway. Immutable.
 */
public final class Shares {

	/** The znode, with percentages by lane: <code>{"canary": 5}</code>. */
	public static final String PATH = "/roster/lanes";

	/** No request enters a lane. */
	public static final Shares NONE = new Shares(new TreeMap<>());

	/** Shares are kept in hundredths of a percent. */
	private static final int WHOLE = 10_000;

	private static final int MOST_LANES = 100;

	/** 2^64 divided by the golden ratio. */
	private static final long GOLDEN = 0x9E3779B97F4A7C15L;

	private static final ObjectMapper JSON = new ObjectMapper();

	private final SortedMap<String, Integer> shares;

	private Shares(SortedMap<String, Integer> shares) {
		this.shares = shares;
	}

	/**
	 * Reads the znode.
	 * @param data its data
	 * @return {@link #NONE} if the data is empty or not valid
	 */
	public static Shares parse(byte @Nullable [] data) {
		try {
			Shares read = NONE;
			for (Map.Entry<String, JsonNode> each : JSON.readTree((data != null) ? data : new byte[0]).properties()) {
				read = read.with(each.getKey(), each.getValue().decimalValue());
			}
			return read;
		}
		catch (IOException | IllegalArgumentException ex) {
			// Somebody has written it by hand. Normal instances are the safe side.
			return NONE;
		}
	}

	/**
	 * Reads the znode from its mirror.
	 * @param snapshot of a mirror with data
	 * @return {@link #NONE} if the znode is not there
	 */
	public static Shares in(Snapshot snapshot) {
		return snapshot.node(PATH).map((node) -> parse(node.data())).orElse(NONE);
	}

	/**
	 * The data of the znode.
	 * @return JSON
	 */
	public byte[] bytes() {
		ObjectNode json = JSON.createObjectNode();
		lanes().forEach((lane) -> json.put(lane, percent(lane)));
		return json.toString().getBytes(StandardCharsets.UTF_8);
	}

	/**
	 * Changes one share.
	 * @param lane the name of a lane
	 * @param percent from 0 to 100, with two decimals at most
	 * @return the new shares
	 * @throws IllegalArgumentException if the name or the share is not valid, or if all
	 * shares would be more than 100%
	 */
	public Shares with(String lane, BigDecimal percent) {
		if (percent.signum() < 0 || percent.compareTo(BigDecimal.valueOf(100)) > 0
				|| percent.stripTrailingZeros().scale() > 2) {
			throw new IllegalArgumentException("A share is from 0% to 100%, with two decimals at most.");
		}
		SortedMap<String, Integer> changed = new TreeMap<>(this.shares);
		changed.put(Lanes.require(lane), percent.movePointRight(2).intValue());
		changed.values().removeIf((share) -> share == 0);
		if (changed.values().stream().mapToInt(Integer::intValue).sum() > WHOLE) {
			throw new IllegalArgumentException(
					"All shares together would be more than 100%. Lower another share first.");
		}
		if (changed.size() > MOST_LANES) {
			throw new IllegalArgumentException("At most " + MOST_LANES + " lanes can have a share.");
		}
		return new Shares(changed);
	}

	/**
	 * The lanes that have a share.
	 * @return their names, in order
	 */
	public Set<String> lanes() {
		return Collections.unmodifiableSet(this.shares.keySet());
	}

	/**
	 * The share of a lane.
	 * @param lane the name of a lane
	 * @return percent, 0 if it has none
	 */
	public BigDecimal percent(String lane) {
		return BigDecimal.valueOf(this.shares.getOrDefault(lane, 0)).divide(BigDecimal.valueOf(100));
	}

	/**
	 * The lane of a request without a user. Chance would miss the share where requests
	 * are few. Every twentieth request could always be the same call. Multiples of the
	 * golden ratio have neither fault.
	 * @param number counts the requests
	 * @return the lane, or {@code null} for none
	 */
	public @Nullable String ofRequest(long number) {
		double point = fraction(number * GOLDEN) * WHOLE;
		for (Map.Entry<String, Integer> share : this.shares.entrySet()) {
			point -= share.getValue();
			if (point < 0) {
				return share.getKey();
			}
		}
		return null;
	}

	/**
	 * The lane of a user, the same at every gateway. A user stays in a lane while its
	 * share grows. Each lane draws by itself, so that a change of one moves few users of
	 * another.
	 * @param user any text that stands for a user
	 * @return the lane, or {@code null} for none
	 */
	public @Nullable String ofUser(String user) {
		int left = WHOLE;
		for (Map.Entry<String, Integer> share : this.shares.entrySet()) {
			UUID hash = UUID.nameUUIDFromBytes((share.getKey() + ' ' + user).getBytes(StandardCharsets.UTF_8));
			if (fraction(hash.getMostSignificantBits()) * left < share.getValue()) {
				return share.getKey();
			}
			left -= share.getValue();
		}
		return null;
	}

	/** From 0 up to, and without, 1. */
	private static double fraction(long bits) {
		return (bits >>> 11) * 0x1p-53;
	}

}
