package io.roster.coordination;

import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;

import javax.security.auth.x500.X500Principal;

import org.apache.curator.framework.AuthInfo;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/**
 * The credentials of a ZooKeeper user in the {@code digest} scheme. The ensemble has no
 * list of users and accepts any name with any password. Only ACLs distinguish users, so a
 * wrong password first shows as {@code NoAuth} when a znode is accessed.
 * <p>
 * If the password is empty, the name is the subject of the client certificate, such as
 * {@code CN=roster}.
 *
 * @param username the user name, which must not contain a colon
 * @param password the password, or an empty string for a certificate. Use a long, random
 * password: the hash in ACLs has a single round and is salted only with the name. The
 * password is sent in clear text unless the connection is encrypted
 */
public record DigestCredentials(String username, String password) {

	private static final String SCHEME = "digest";

	/**
	 * Creates credentials, validating the values and normalizing a certificate subject.
	 * @throws IllegalArgumentException if the name is blank or contains a colon, or if
	 * the password is empty and the name is not a certificate subject. The message never
	 * contains the password
	 */
	public DigestCredentials {
		if (username.isBlank() || username.indexOf(':') >= 0) {
			throw new IllegalArgumentException(
					"The ZooKeeper user name '" + username + "' must have a character, and no colon");
		}
		if (password.isEmpty()) {
			username = normalizeSubject(username);
		}
	}

	/** Normalizes a certificate subject to the form that ZooKeeper uses. */
	private static String normalizeSubject(String username) {
		try {
			return new X500Principal(username).getName();
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException("The ZooKeeper user '" + username
					+ "' has no password. Only the subject of a certificate needs none, as in CN=roster", ex);
		}
	}

	/**
	 * Returns whether the user name is the subject of a certificate.
	 * @return {@code false} for a user with a password
	 */
	public boolean isCertificate() {
		return this.password.isEmpty();
	}

	/**
	 * Returns the identity of this user in ACLs. A password is hashed with the algorithm
	 * in the system property {@code zookeeper.DigestAuthenticationProvider.digestAlg}
	 * (SHA-1 by default), which must match the servers' algorithm.
	 * @return an {@code x509} identity for a certificate, otherwise a {@code digest}
	 * identity
	 */
	public Id id() {
		if (isCertificate()) {
			return new Id("x509", this.username);
		}
		try {
			return new Id(SCHEME, DigestAuthenticationProvider.generateDigest(this.username + ":" + this.password));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("This JVM cannot hash ZooKeeper credentials", ex);
		}
	}

	/**
	 * Returns the authentication data that a client sends for a user with a password.
	 */
	AuthInfo authInfo() {
		return new AuthInfo(SCHEME, (this.username + ":" + this.password).getBytes(StandardCharsets.UTF_8));
	}

	@Override
	public String toString() {
		return "DigestCredentials[username=" + this.username + "]";
	}

}
