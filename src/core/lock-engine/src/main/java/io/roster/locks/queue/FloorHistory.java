package io.roster.locks.queue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * An immutable set of the {@link FencingFloor} znodes that an ensemble stores, used to
 * determine the floor at an earlier transaction. A floor is the offset of the fencing
 * tokens, and consists of a configured epoch and a base that is derived from the clock.
 * The znodes store these values in their names.
 */
public final class FloorHistory {

	/** The history of an ensemble that stores no floor. */
	public static final FloorHistory NONE = new FloorHistory(Map.of());

	/**
	 * The maximum number of bases that are retained for old leases.
	 */
	static final int MAX_BASES = 100;

	private final Map<String, FloorZnode> znodes;

	private FloorHistory(Map<String, FloorZnode> znodes) {
		this.znodes = znodes;
	}

	/**
	 * Returns a copy that includes the given floor znode.
	 * @param name the path of the znode relative to the lock root
	 * @param czxid the transaction that created the znode, or
	 * {@link QueueNode#UNKNOWN_CZXID}
	 */
	public FloorHistory with(String name, long czxid) {
		Map<String, FloorZnode> all = new HashMap<>(this.znodes);
		all.put(name, new FloorZnode(name, FencingFloor.NONE.with(name), czxid));
		return new FloorHistory(all);
	}

	/**
	 * Returns a copy without the given floor znode.
	 * @param name the path of the znode relative to the lock root
	 */
	public FloorHistory without(String name) {
		Map<String, FloorZnode> all = new HashMap<>(this.znodes);
		all.remove(name);
		return new FloorHistory(all);
	}

	/**
	 * Returns the floor that the ensemble stores now.
	 * @return the highest epoch and the highest base of all znodes, or
	 * {@link FencingFloor#NONE} if there are none
	 */
	public FencingFloor highest() {
		return this.znodes.values().stream().map(FloorZnode::floor).reduce(FencingFloor.NONE, FencingFloor::atLeast);
	}

	/**
	 * Returns a floor that the ensemble had certainly reached at a transaction.
	 * @param zxid the transaction
	 * @return the highest epoch and the highest base of the znodes that are known to have
	 * been created in or before that transaction
	 */
	public FencingFloor lowerBoundAt(long zxid) {
		FencingFloor floor = FencingFloor.NONE;
		for (FloorZnode znode : this.znodes.values()) {
			if (znode.hasKnownCzxid() && znode.czxid() <= zxid) {
				floor = floor.atLeast(znode.floor());
			}
		}
		return floor;
	}

	/**
	 * Returns the base that was in effect at a transaction. Bases are deleted from the
	 * lowest upwards, so no base is missing after one that is still stored.
	 * @param zxid the transaction
	 * @return the base, or {@code null} if no stored base is old enough or the czxid of
	 * any floor znode is unknown
	 */
	public @Nullable Long baseAt(long zxid) {
		long base = lowerBoundAt(zxid).base();
		if (base > 0 && this.znodes.values().stream().allMatch(FloorZnode::hasKnownCzxid)) {
			return base;
		}
		return null;
	}

	/**
	 * Returns the bases that can be deleted: those below the base that had
	 * {@linkplain #lowerBoundAt certainly been reached} when the oldest lease was
	 * created, and the lowest ones in excess of {@link #MAX_BASES}. The others stay, so
	 * that a replica can infer the token of a holder whose grant it has not seen, and can
	 * reject a token that is below the floor at the creation of its node.
	 * @param oldestLease the czxid of the oldest lease, or {@link Long#MAX_VALUE} if
	 * there is none
	 * @return the names of the znodes, lowest base first, which is the order in which
	 * they must be deleted
	 */
	public List<String> obsoleteBases(long oldestLease) {
		long lowestInUse = lowerBoundAt(oldestLease).base();
		List<FloorZnode> bases = this.znodes.values()
			.stream()
			.filter((znode) -> znode.floor().base() > 0)
			.sorted(Comparator.comparingLong((znode) -> znode.floor().base()))
			.toList();
		int excess = bases.size() - MAX_BASES;
		List<String> names = new ArrayList<>();
		for (int i = 0; i < bases.size(); i++) {
			FloorZnode znode = bases.get(i);
			if (i < excess || znode.floor().base() < lowestInUse) {
				names.add(znode.name());
			}
		}
		return List.copyOf(names);
	}

	/**
	 * A floor znode, with the floor that its name encodes and the transaction that
	 * created it.
	 */
	private record FloorZnode(String name, FencingFloor floor, long czxid) {

		boolean hasKnownCzxid() {
			return this.czxid != QueueNode.UNKNOWN_CZXID;
		}

	}

}
