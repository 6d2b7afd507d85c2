package io.roster.coordination.connection;

import io.roster.coordination.handle.JaasLogin;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs once that a {@link JaasLogin} was skipped or has failed. After a failed login,
 * ZooKeeper's client never reconnects, and Curator does not report a lost connection.
 */
public final class LoginCheck {

	private static final Logger logger = LoggerFactory.getLogger(ConnectionLog.LOGGER_NAME);

	private boolean checked;

	private volatile @Nullable String problem;

	/**
	 * Returns a description of the failed login that stopped the client, or {@code null}
	 * if there is none.
	 */
	public @Nullable String problem() {
		return this.problem;
	}

	/**
	 * Inspects the handle, if any. Warns about a skipped login on the first inspection.
	 * Records and logs a failed authentication once, but only if SASL is enabled and a
	 * JAAS login is configured. Clears the failure when the handle is in any other state.
	 * Must always be called on the same thread.
	 */
	public void check(@Nullable ZooKeeper handle) {
		if (handle == null) {
			return;
		}
		ZKClientConfig config = handle.getClientConfig();
		if (!this.checked && !config.isSaslClientEnabled() && JaasLogin.isUnusable(new ZKClientConfig())) {
			logger.warn("Connects to ZooKeeper without the JAAS section 'Client': ZooKeeper's client cannot log in "
					+ "with a password in its FIPS mode. If the section is for another system, such as Kafka, add "
					+ "-Dzookeeper.sasl.client=false to the options of the JVM. To log in with it, add "
					+ "-Dzookeeper.fips-mode=false");
		}
		this.checked = true;
		if (handle.getState() != ZooKeeper.States.AUTH_FAILED) {
			this.problem = null;
		}
		else if (this.problem == null && config.isSaslClientEnabled() && !JaasLogin.modules(config).isEmpty()) {
			String failure = "The login at ZooKeeper with the JAAS section '" + JaasLogin.section(config)
					+ "' has failed, and this process does not connect again. If the section is for another system, "
					+ "such as Kafka, add -Dzookeeper.sasl.client=false to the options of the JVM. Otherwise correct "
					+ "the section. A login with a password also needs -Dzookeeper.fips-mode=false";
			this.problem = failure;
			logger.error("{}", failure);
		}
	}

}
