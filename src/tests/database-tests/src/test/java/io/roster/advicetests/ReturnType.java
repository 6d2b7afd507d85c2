package io.roster.advicetests;

import reactor.core.publisher.Mono;

/** The columns of the table: what a method returns. */
enum ReturnType {

	PLAIN, FUTURE, MONO, FLUX, SUSPENDING;

	boolean isReactive() {
		return this != PLAIN && this != FUTURE;
	}

	/** Calls the method of this return type, and converts its result. */
	Mono<String> call(Methods methods, String name, Mono<String> work) {
		return switch (this) {
			case PLAIN -> Mono.justOrEmpty(methods.plain(name, work));
			case FUTURE -> Mono.fromFuture(methods.future(name, work));
			case MONO -> methods.mono(name, work);
			case FLUX -> methods.flux(name, work).reduce(String::concat);
			case SUSPENDING -> MethodsKt.callSuspending(methods, name, work);
		};
	}

}
