package io.roster.discovery.spring.config;

import org.apache.zookeeper.client.ConnectStringParser;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Checks the address of the ZooKeeper ensemble before Curator uses it. With a wrong
 * address, Curator only writes to the log, and tries to connect forever.
 */
public final class ConnectString {

	private static final String PROPERTY = "spring.cloud.zookeeper.connect-string";

	private static final String FORM = "It must be host:port pairs separated by commas, such as "
			+ "zk-1:2181,zk-2:2181,zk-3:2181, with an optional path (/some/root) behind the last one";

	private ConnectString() {
	}

	/**
	 * Checks an address by the rules of ZooKeeper's client. Does not connect.
	 * @param text the value of {@code spring.cloud.zookeeper.connect-string}
	 * @throws InvalidConfigurationPropertyValueException if the address is not valid or
	 * names no server
	 */
	public static void requireValid(String text) {
		if (text.contains("://")) {
			throw invalid(text, FORM + ", without a scheme");
		}
		try {
			if (new ConnectStringParser(text).getServerAddresses().isEmpty()) {
				throw invalid(text, FORM + ". This value names no server");
			}
		}
		catch (IllegalArgumentException ex) {
			throw invalid(text, FORM + ": " + ex.getMessage());
		}
	}

	private static InvalidConfigurationPropertyValueException invalid(String text, String reason) {
		return new InvalidConfigurationPropertyValueException(PROPERTY, text, reason + ".");
	}

}
