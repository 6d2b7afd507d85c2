package com.example.rental;

import org.springframework.boot.builder.SpringApplicationBuilder;

/** Starts the application as the child of an empty context. */
public class ParentContext {

	public static void main(String[] arguments) {
		new SpringApplicationBuilder(ParentContext.class).child(RentalApplication.class).run(arguments);
	}

}
