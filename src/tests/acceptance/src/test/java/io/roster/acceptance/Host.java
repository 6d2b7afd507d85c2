package io.roster.acceptance;

import java.util.List;

/**
 * Where a process runs.
 *
 * @param address the address at which it is reached, and at which it listens
 * @param command what stands before a command to run it there
 */
public record Host(String address, List<String> command) {

	/** This machine's loopback interface. */
	public static final Host LOOPBACK = new Host("127.0.0.1", List.of());

}
