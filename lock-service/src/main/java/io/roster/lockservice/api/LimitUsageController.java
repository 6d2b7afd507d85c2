package io.roster.lockservice.api;

import java.util.List;

import io.roster.http.limit.LimitUsage;
import io.roster.http.limit.Limits;
import io.swagger.v3.oas.annotations.Hidden;
import lombok.RequiredArgsConstructor;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Controller that lists the limits that are near, for registry-server. Hidden from
 * OpenAPI, because users get these limits from registry-server, together with all others.
 * A viewer may see the principals, as in the queue of a lock.
 */
@Hidden
@RestController
@RequiredArgsConstructor
class LimitUsageController {

	private final Limits limits;

	@GetMapping(path = "/api/v1/locks", params = "usage")
	NearLimits nearLimits() {
		return new NearLimits(this.limits.near());
	}

	record NearLimits(List<LimitUsage> usage) {
	}

}
