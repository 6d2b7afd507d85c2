package io.roster.benchmark;

/**
 * The situations of {@link SickBenchmark}. In each, one instance of a service is special.
 */
enum SickRow {

	ERRORS("1", "answers 500 at once", 50),

	RARE_ERRORS("2", "answers 500 at once", 2),

	HALF_ERRORS("3", "fails every second request", 10),

	LIGHT("4", "is healthy, with the weight 1 beside weights of 33", 20),

	LIGHT_ERRORS("5", "answers 500, with the weight 1 beside weights of 33", 10),

	SILENT("6", "answers no packet", 10),

	DEAD_BY_COOKIE("7a", "is dead, and a sticky cookie names it", 5),

	DEAD_PREFERRED("7b", "is dead, and `same-instance-preference` had chosen it", 5),

	DEAD_WEBSOCKET("8", "is dead, behind a gateway's WebSocket route", 2),

	POST("9", "answers a `POST` with 503", 2),

	STARTING("10", "has just started, and is slow for half of the time", 10),

	SHEDDING("11", "takes one request at a time, and answers 429 to further ones", 40),

	FROZEN("12", "is frozen, and the caller has a time limiter of 1 s", 10);

	private final String number;

	private final String description;

	private final int perSecond;

	SickRow(String number, String description, int perSecond) {
		this.number = number;
		this.description = description;
		this.perSecond = perSecond;
	}

	String number() {
		return this.number;
	}

	/** The mean number of requests in a second. */
	int perSecond() {
		return this.perSecond;
	}

	boolean weighted() {
		return this == LIGHT || this == LIGHT_ERRORS;
	}

	@Override
	public String toString() {
		return this.number + ": " + this.description + ", " + this.perSecond + "/s";
	}

}
