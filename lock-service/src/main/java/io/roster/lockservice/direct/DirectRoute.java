package io.roster.lockservice.direct;

/**
 * What one caller may call directly, with one method. All connections share the thread
 * that calls this, so it must not block.
 */
public interface DirectRoute {

	/**
	 * Begins a call, if the filters would let it pass as they did the first one.
	 * @param path its path as it was sent, with the query
	 * @param body its body; may be empty
	 * @param exchange takes the answer
	 * @return {@code false} if nothing was done, and Tomcat has to serve the request
	 */
	boolean begin(String path, byte[] body, Exchange exchange);

}
