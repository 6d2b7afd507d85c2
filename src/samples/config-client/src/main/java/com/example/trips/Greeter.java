package com.example.trips;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.stereotype.Component;

/** Greets riders. The refresh scope creates this bean again after each change. */
@Component
@RefreshScope
public class Greeter {

	private final String greeting;

	public Greeter(@Value("${greeting:Hello}") String greeting) {
		this.greeting = greeting;
	}

	public String greet(String name) {
		return this.greeting + ", " + name;
	}

}
