package io.roster.coordination.handle;

/**
 * Thrown if the application's {@link ClientJars} cannot work.
 */
public final class ClientJarsException extends IllegalStateException {

	private static final long serialVersionUID = 1L;

	private final String problem;

	private final String action;

	ClientJarsException(String problem, String action) {
		super(problem + " " + action);
		this.problem = problem;
		this.action = action;
	}

	/**
	 * Returns what is wrong.
	 * @return a sentence that names the versions
	 */
	public String problem() {
		return this.problem;
	}

	/**
	 * Returns what to change in the application's build.
	 * @return one or more lines
	 */
	public String action() {
		return this.action;
	}

}
