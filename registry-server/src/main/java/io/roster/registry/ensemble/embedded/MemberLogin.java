package io.roster.registry.ensemble.embedded;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;

import io.roster.coordination.DigestCredentials;
import io.roster.ensemble.MemberConfig;
import lombok.AccessLevel;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.server.auth.DigestLoginModule;
import org.jspecify.annotations.Nullable;

/**
 * The login of the members to each other (ZooKeeper's quorum authentication). A member
 * without the credentials cannot join the ensemble.
 */
@RequiredArgsConstructor(access = AccessLevel.PACKAGE)
final class MemberLogin extends Configuration {

	private final List<DigestCredentials> users;

	/**
	 * Requires the login. ZooKeeper reads the credentials from the one JAAS configuration
	 * of the JVM.
	 * @param config a member of an ensemble
	 * @param users the users that the member accepts. The member logs in as the first one
	 * @return the configuration with the login
	 */
	static MemberConfig require(MemberConfig config, List<DigestCredentials> users) {
		Configuration.setConfiguration(new MemberLogin(users));
		return config.with("quorum.auth.enableSasl", "true")
			.with("quorum.auth.learnerRequireSasl", "true")
			.with("quorum.auth.serverRequireSasl", "true")
			// The login is DIGEST-MD5, which ZooKeeper's FIPS mode switches off.
			.with("fips-mode", "false");
	}

	@Override
	public AppConfigurationEntry @Nullable [] getAppConfigurationEntry(String name) {
		return switch (name) {
			case "QuorumServer" -> entry(acceptedLogins());
			case "QuorumLearner" -> entry(ownLogin());
			default -> null;
		};
	}

	private Map<String, String> acceptedLogins() {
		Map<String, String> passwords = new HashMap<>();
		for (DigestCredentials user : this.users) {
			passwords.putIfAbsent("user_" + user.username(), user.password());
			passwords.put("user_" + alias(user), user.password());
		}
		return passwords;
	}

	/** Uses the alias only when it is needed, because earlier releases do not know it. */
	private Map<String, String> ownLogin() {
		DigestCredentials own = this.users.get(0);
		long namesakes = this.users.stream().filter((user) -> user.username().equals(own.username())).count();
		return Map.of("username", (namesakes > 1) ? alias(own) : own.username(), "password", own.password());
	}

	/**
	 * Returns a name that differs for each password. ZooKeeper accepts one password for a
	 * name, but a user has two passwords while an operator replaces the password. The
	 * alias has only 32 bits of a hash, and so shows less than the login itself.
	 */
	private static String alias(DigestCredentials user) {
		return user.username() + "-" + Integer.toHexString(user.id().getId().hashCode());
	}

	private static AppConfigurationEntry[] entry(Map<String, String> options) {
		return new AppConfigurationEntry[] { new AppConfigurationEntry(DigestLoginModule.class.getName(),
				LoginModuleControlFlag.REQUIRED, options) };
	}

}
