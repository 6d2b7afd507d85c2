package io.roster.demo.bikesvc;

import io.swagger.v3.oas.annotations.Operation;
import lombok.RequiredArgsConstructor;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that starts and ends the simulated fault of this instance.
 */
@RestController
@RequestMapping("/sickness")
@RequiredArgsConstructor
class SicknessController {

	private final Sickness sickness;

	@GetMapping
	@Operation(summary = "Shows whether this instance is sick")
	SicknessView sickness() {
		return new SicknessView(this.sickness.isSick());
	}

	/**
	 * Starts or ends the simulated fault, and returns the new state. Responds with 400 if
	 * {@code sick} is missing.
	 */
	@PutMapping
	@Operation(summary = "Makes this instance well, or sick for two minutes: it stays UP, and /bikes answers 500")
	SicknessView change(@RequestBody SicknessView wanted) {
		this.sickness.setSick(wanted.checkedSick());
		return sickness();
	}

}
