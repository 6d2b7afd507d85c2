package io.roster.demo.consumer;

/** No instance of bikesvc with this id and an address is registered. */
final class UnknownInstanceException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	UnknownInstanceException(String id) {
		super("bikesvc has no instance " + id + " with an address. GET /servers shows the instances.");
	}

}
