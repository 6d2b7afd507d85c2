package io.roster.demo.bikesvc;

/** This instance simulates a fault. Nothing has been changed. */
final class SickInstanceException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final String servedBy;

	SickInstanceException(String servedBy) {
		super(servedBy + " simulates a fault. To end it, send {\"sick\":false} to PUT /sickness.");
		this.servedBy = servedBy;
	}

	String servedBy() {
		return this.servedBy;
	}

}
