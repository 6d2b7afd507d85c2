package io.roster.coordination.handle;

import java.util.List;
import java.util.Set;

import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;

import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.utils.DefaultZookeeperFactory;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.X509Util;
import org.jspecify.annotations.Nullable;

/**
 * The login of ZooKeeper's client by SASL. The client logs in whenever the JAAS
 * configuration of the JVM has a section {@code Client}, as many files for Kafka have. In
 * its FIPS mode, which is the default, the client cannot log in with a password, and
 * gives up for good. Such a login is left out. Each login that can work stays as it is.
 */
public final class JaasLogin {

	/** Their subjects have no principal, so ZooKeeper's client would need DIGEST-MD5. */
	private static final Set<String> PASSWORD_MODULES = Set.of("org.apache.zookeeper.server.auth.DigestLoginModule",
			"org.apache.kafka.common.security.plain.PlainLoginModule",
			"org.apache.kafka.common.security.scram.ScramLoginModule");

	private JaasLogin() {
	}

	/**
	 * Lets a client leave out a login that cannot work.
	 * @param builder is left alone if its application makes the handles itself
	 */
	public static void applyTo(CuratorFrameworkFactory.Builder builder) {
		if (builder.getZookeeperFactory().getClass() == DefaultZookeeperFactory.class) {
			builder.zookeeperFactory(new Handles());
		}
	}

	/** The settings of one handle, without a login that cannot work. */
	static ZKClientConfig usable(@Nullable ZKClientConfig given) {
		ZKClientConfig config = (given != null) ? given : new ZKClientConfig();
		if (isUnusable(config)) {
			config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
		}
		return config;
	}

	/**
	 * The section that a client logs in with.
	 * @param config the client's settings
	 * @return its name
	 */
	public static String section(ZKClientConfig config) {
		return config.getProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, ZKClientConfig.LOGIN_CONTEXT_NAME_KEY_DEFAULT);
	}

	/**
	 * The modules of that section.
	 * @param config the client's settings
	 * @return none if there is no such section
	 */
	public static List<AppConfigurationEntry> modules(ZKClientConfig config) {
		try {
			AppConfigurationEntry[] entries = Configuration.getConfiguration()
				.getAppConfigurationEntry(section(config));
			return (entries != null) ? List.of(entries) : List.of();
		}
		catch (SecurityException ex) {
			// The JAAS configuration cannot be read. ZooKeeper's client reports this.
			return List.of();
		}
	}

	/**
	 * Whether there is a login that cannot work.
	 * @param config the client's settings
	 * @return {@code false} if a setting asks for the login
	 */
	public static boolean isUnusable(ZKClientConfig config) {
		if (config.getProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY) != null
				|| config.getProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY) != null) {
			return false;
		}
		List<AppConfigurationEntry> modules = modules(config);
		return !modules.isEmpty()
				&& modules.stream().allMatch((module) -> PASSWORD_MODULES.contains(module.getLoginModuleName()))
				&& refusesPasswords(config);
	}

	private static boolean refusesPasswords(ZKClientConfig config) {
		try {
			return X509Util.getFipsMode(config);
		}
		catch (NoSuchMethodError ex) {
			// Older clients log in with a password in every mode.
			return false;
		}
	}

	/** Decides for each handle, when all customizers have configured the client. */
	private static final class Handles extends DefaultZookeeperFactory {

		@Override
		public ZooKeeper newZooKeeper(String connectString, int sessionTimeout, Watcher watcher, boolean canBeReadOnly)
				throws Exception {
			return newZooKeeper(connectString, sessionTimeout, watcher, canBeReadOnly, null);
		}

		@Override
		public ZooKeeper newZooKeeper(String connectString, int sessionTimeout, Watcher watcher, boolean canBeReadOnly,
				@Nullable ZKClientConfig given) throws Exception {
			return super.newZooKeeper(connectString, sessionTimeout, watcher, canBeReadOnly, usable(given));
		}

	}

}
