package io.roster.coordination.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.roster.coordination.DigestCredentials;
import io.roster.coordination.ZnodeAccess;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.util.StringUtils;

/**
 * The ZooKeeper user of this process, and the ACLs of the znodes that the process
 * creates.
 *
 * @param username the ZooKeeper user (scheme digest). Without a user name, all znodes are
 * open to every client that reaches the ensemble
 * @param password the password of the ZooKeeper user. It is never logged, and the
 * Actuator masks it. Without a password, the user name is the subject of the certificate
 * in roster.zookeeper.ssl.bundle, as in CN=roster
 * @param additional further users, each with username and password, while a user or a
 * password is being replaced. Znodes that the process creates belong to all its users
 * @param clients the users of applications and foreign clients, each with username and
 * password. Only for registry-server and lock-service, which authenticate as these users
 * too
 * @param acl further ACL entries for each znode that this process creates, in the form of
 * zkCli: digest:backup:7mX2n4w9=:r. Use world:anyone:cdrwa while an open installation is
 * being closed
 */
@ConfigurationProperties("roster.zookeeper")
record ZookeeperAccessProperties(@Nullable String username, @Nullable String password,
		@DefaultValue List<User> additional, @DefaultValue List<User> clients, @DefaultValue List<String> acl) {

	private static final String PREFIX = "roster.zookeeper.";

	/**
	 * Converts these properties to the access settings for a connection.
	 * @return the settings, which are {@linkplain ZnodeAccess#open() open} if no user
	 * name is set
	 * @throws InvalidConfigurationPropertyValueException if a value is missing or invalid
	 */
	ZnodeAccess toAccess() {
		if (!StringUtils.hasText(this.username)) {
			requireNothingElse();
			return ZnodeAccess.open();
		}
		List<DigestCredentials> own = new ArrayList<>();
		own.add(credentials("password", this.username, this.password));
		own.addAll(users("additional", this.additional));
		return new ZnodeAccess(own, users("clients", this.clients),
				this.acl.stream().map(this::parseAclEntry).toList());
	}

	/** A forgotten user name must not silently leave all znodes open. */
	private void requireNothingElse() {
		boolean hasOtherProperties = StringUtils.hasText(this.password) || !this.additional.isEmpty()
				|| !this.clients.isEmpty() || !this.acl.isEmpty();
		if (hasOtherProperties) {
			throw new InvalidConfigurationPropertyValueException(PREFIX + "username", this.username,
					"It is empty, and other properties of " + PREFIX + "* are set. Set it, or none of them.");
		}
	}

	private static List<DigestCredentials> users(String name, List<User> users) {
		List<DigestCredentials> credentials = new ArrayList<>();
		for (int i = 0; i < users.size(); i++) {
			User user = users.get(i);
			credentials.add(credentials(name + "[" + i + "].password", user.username(), user.password()));
		}
		return credentials;
	}

	private static DigestCredentials credentials(String property, @Nullable String username,
			@Nullable String password) {
		try {
			return new DigestCredentials(Objects.requireNonNullElse(username, ""),
					Objects.requireNonNullElse(password, ""));
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidConfigurationPropertyValueException(PREFIX + property, "******", ex.getMessage() + ".");
		}
	}

	private ACL parseAclEntry(String text) {
		try {
			return ZnodeAccess.parse(text);
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidConfigurationPropertyValueException(PREFIX + "acl", text, ex.getMessage() + ".");
		}
	}

	@Override
	public String toString() {
		return "ZookeeperAccessProperties[username=" + this.username + ", additional=" + this.additional + ", clients="
				+ this.clients + "]";
	}

	/**
	 * A user of the ensemble.
	 *
	 * @param username the name
	 * @param password the password
	 */
	record User(@Nullable String username, @Nullable String password) {

		@Override
		public String toString() {
			return "User[username=" + this.username + "]";
		}

	}

}
