package io.roster.registry.ensemble.members;

import io.roster.ensemble.ElectionRules;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import lombok.RequiredArgsConstructor;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller for the status, the elections and the settings of the ensemble.
 */
@Tag(name = "Ensemble")
@RestController
@RequestMapping("/api/v1/ensemble")
@RequiredArgsConstructor
class EnsembleController {

	private final EnsembleMonitor monitor;

	private final EnsembleConfigurations configurations;

	/**
	 * Returns the state of the ensemble. Blocks while the members are queried, unless the
	 * last result is still fresh.
	 */
	@Operation(summary = "Get the status of the ZooKeeper members",
			description = "Returns the state of each member, and findings with the cause and the remedy of each "
					+ "problem. The field quorum is true if a majority reports a leader, or if the session of this "
					+ "server works. It is false if too few members can be serving, and null if this is unknown.")
	@GetMapping
	EnsembleView ensemble() {
		return this.monitor.view();
	}

	/**
	 * Returns the recorded elections, newest first, without querying the members.
	 */
	@Operation(summary = "List the elections of the ensemble",
			description = "Elections are detected by status requests to all members every "
					+ "roster.ensemble.survey-interval. All replicas return the same elections. The winner and "
					+ "its epoch are certain. The candidates are derived from the status of each member before "
					+ "the election.")
	@GetMapping("/elections")
	ElectionsView elections() {
		return ElectionsView.of(this.monitor.recentElections());
	}

	@Operation(summary = "Get the settings of the ZooKeeper members",
			description = "Returns the settings that each member reports, and warnings about unsafe settings. A "
					+ "value is null if the member does not report it.")
	@GetMapping("/configuration")
	ConfigurationView configuration() {
		return this.configurations.read();
	}

	/**
	 * Returns the result of a hypothetical election, which has no winner if the
	 * candidates are not a strict majority. Responds with 400 if a field is missing or
	 * invalid.
	 */
	@Operation(summary = "Simulate an election",
			description = "Returns the winner and the reason. The candidate with the greatest epoch wins, then "
					+ "the greatest zxid, then the greatest id. The candidates must be a strict majority of "
					+ "all members.")
	@PostMapping("/elections/simulate")
	ElectionRules.Result simulate(@RequestBody SimulationBody body) {
		return body.decide();
	}

}
