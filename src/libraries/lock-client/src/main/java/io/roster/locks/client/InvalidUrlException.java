package io.roster.locks.client;

/**
 * Thrown if a text is not the base URL of a lock service. The URL needs the scheme http
 * or https and a host. It must not have a query or a fragment.
 */
public final class InvalidUrlException extends IllegalArgumentException {

	private static final long serialVersionUID = 1L;

	private final String url;

	InvalidUrlException(String url) {
		super("the base URL of a lock service has a scheme (http or https) and a host, such as http://127.0.0.1:8770, "
				+ "and no query; this is '" + url + "'");
		this.url = url;
	}

	/**
	 * Returns the rejected URL.
	 * @return the URL as it was given
	 */
	public String url() {
		return this.url;
	}

}
