package io.roster.demo.consumer;

import io.roster.discovery.directory.Directory;
import io.swagger.v3.oas.annotations.Operation;
import lombok.RequiredArgsConstructor;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that lists the bikesvc instances in this application's local mirror of
 * the registry.
 */
@RestController
@RequiredArgsConstructor
class ServersController {

	private final Directory directory;

	@GetMapping("/servers")
	@Operation(summary = "Shows the instances of bikesvc as this application knows them, without a remote call")
	ServersView servers() {
		return ServersView.of(this.directory);
	}

}
