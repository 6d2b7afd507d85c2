package com.example.bikes;

import io.roster.discovery.spring.registration.RegisteredInstance;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Binds a user to this instance, if the caller has switched on sticky sessions. */
@RestController
class SessionController {

	private final RegisteredInstance instance;

	SessionController(RegisteredInstance instance) {
		this.instance = instance;
	}

	@PostMapping("/session")
	void start(HttpServletResponse response) {
		this.instance.id().ifPresent((id) -> response.addHeader("Set-Cookie", "sc-lb-instance-id=" + id + "; Path=/"));
	}

}
