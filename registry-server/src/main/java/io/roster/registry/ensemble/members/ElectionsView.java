package io.roster.registry.ensemble.members;

import java.util.List;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * The API representation of the election history.
 *
 * @param elections the elections, newest first
 * @param note an explanation of which details are certain and which are inferred
 */
@Schema(name = "Elections", description = "The elections that were seen, the latest first.")
public record ElectionsView(List<ElectionView> elections,
		@Schema(description = "Which details are certain, and which are inferred",
				example = "That the winner leads in the epoch is known.") String note) {

	private static final String NOTE = "That the winner leads in the epoch is known: it says so itself. Who took part, "
			+ "and with which epoch and zxid, is inferred from what each member had said in the last survey before; "
			+ "ZooKeeper does not tell. Elections before the first registry server, while none was running, or between "
			+ "two surveys are not seen.";

	/**
	 * Creates a view of the given elections with the standard note.
	 * @param elections the elections, newest first
	 * @return the view
	 */
	public static ElectionsView of(List<ElectionView> elections) {
		return new ElectionsView(elections, NOTE);
	}

}
