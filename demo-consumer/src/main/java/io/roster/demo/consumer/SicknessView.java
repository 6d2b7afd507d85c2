package io.roster.demo.consumer;

import io.roster.http.problem.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/**
 * The state of the simulated fault of a bikesvc instance, as a request or response body.
 *
 * @param sick whether the instance fails all requests below {@code /bikes} with status
 * 500
 */
record SicknessView(@Nullable Boolean sick) {

	/**
	 * Returns the value of {@code sick}.
	 * @throws InvalidRequestException if the value is missing
	 */
	boolean checkedSick() {
		if (this.sick == null) {
			throw new InvalidRequestException("sick", "sick must be true or false, not null.");
		}
		return this.sick;
	}

}
