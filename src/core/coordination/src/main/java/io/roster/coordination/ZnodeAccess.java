package io.roster.coordination;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

import io.roster.coordination.handle.JaasLogin;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.ACLProvider;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/**
 * The ZooKeeper credentials of this process, and the ACLs of the znodes it creates.
 * ZooKeeper ACLs are not inherited, so the creator chooses the ACL of each znode.
 * <p>
 * There are two kinds of users: the user of Roster's services, which has all permissions,
 * and the users of applications and foreign clients. A service authenticates as both, so
 * that it can read and change znodes that an application has restricted to its own user.
 *
 * @param own the users of this process, or an empty list to leave all znodes open to
 * everyone. There are several users while a password is being rotated, and new znodes
 * belong to all of them
 * @param clients the users of applications if this process is one of Roster's services,
 * and otherwise an empty list
 * @param others additional ACL entries for every new znode, for example for backup or
 * monitoring tools
 * @see <a href=
 * "https://zookeeper.apache.org/doc/r3.9.5/zookeeperProgrammers.html#sc_ZooKeeperAccessControl">ZooKeeper's
 * programmer's guide on access control</a>
 */
public record ZnodeAccess(List<DigestCredentials> own, List<DigestCredentials> clients, List<ACL> others) {

	private static final ZnodeAccess OPEN = new ZnodeAccess(List.of(), List.of(), List.of());

	/**
	 * Creates access settings with immutable copies of the given lists.
	 * @throws IllegalArgumentException if {@code own} is empty although there are clients
	 * or additional entries
	 */
	public ZnodeAccess {
		own = List.copyOf(own);
		clients = List.copyOf(clients);
		others = List.copyOf(others);
		boolean grantsAccess = !clients.isEmpty() || !others.isEmpty();
		if (own.isEmpty() && grantsAccess) {
			throw new IllegalArgumentException(
					"Access to znodes cannot be granted by a process that has no ZooKeeper user of its own");
		}
	}

	/**
	 * Returns settings without authentication, which leave new znodes open to everyone.
	 * @return the settings for an ensemble without credentials
	 */
	public static ZnodeAccess open() {
		return OPEN;
	}

	/**
	 * Creates the settings for an application that authenticates as a single user.
	 * @param credentials the application's user
	 * @return settings that restrict new znodes to that user
	 */
	public static ZnodeAccess as(DigestCredentials credentials) {
		return new ZnodeAccess(List.of(credentials), List.of(), List.of());
	}

	/**
	 * Returns whether this process has credentials and therefore restricts access to its
	 * znodes.
	 * @return {@code false} if there are no credentials
	 */
	public boolean closed() {
		return !this.own.isEmpty();
	}

	/**
	 * Returns the ACL for a znode that this process creates: all permissions for its own
	 * users, the granted permissions for the users of applications, and the additional
	 * entries. Without credentials, the ACL is open to everyone.
	 * @param grant the permissions of applications on the znode
	 * @return the ACL, never empty
	 */
	public List<ACL> acl(ZnodeGrant grant) {
		if (!closed()) {
			return Ids.OPEN_ACL_UNSAFE;
		}
		List<ACL> acl = new ArrayList<>();
		this.own.forEach((each) -> acl.add(new ACL(Perms.ALL, each.id())));
		int perms = switch (grant) {
			case PRIVATE -> 0;
			case READABLE -> Perms.READ;
			case SHARED -> Perms.ALL & ~Perms.ADMIN;
		};
		if (perms != 0) {
			this.clients.forEach((each) -> acl.add(new ACL(perms, each.id())));
		}
		acl.addAll(this.others);
		// ZooKeeper's client calls contains(null), which List.copyOf would reject.
		return Collections.unmodifiableList(acl);
	}

	/**
	 * Returns a human-readable explanation of a {@code NoAuth} error, with the path, the
	 * user names of this process or its lack of credentials, and advice.
	 * @param path the znode to which access was denied
	 * @return the message, without a final period
	 */
	public String refusalOf(String path) {
		String names = this.own.stream().map((each) -> "'" + each.username() + "'").collect(Collectors.joining(", "));
		String identity = "a client without credentials";
		if (closed()) {
			identity = "its ZooKeeper user " + names + ", or with this password or certificate";
		}
		return "The ensemble refuses " + path + " to this process (NoAuth): the znode's ACL does not allow it to "
				+ identity
				+ ". Check the user name and the password, or let an operator of the ensemble correct the ACL";
	}

	/**
	 * Configures a client to authenticate on every connection as each own and application
	 * user that has a password, and to use the {@link ZnodeGrant#SHARED} ACL for the
	 * znodes that Curator's recipes create. Also disables a JAAS login that ZooKeeper's
	 * client cannot use, which is the only effect without credentials.
	 * @param builder the builder of the client
	 */
	public void applyTo(CuratorFrameworkFactory.Builder builder) {
		JaasLogin.applyTo(builder);
		if (!closed()) {
			return;
		}
		List<DigestCredentials> users = new ArrayList<>(this.own);
		users.addAll(this.clients);
		// A service only relies on the default ACL for znodes that it shares with
		// applications. All other znodes are created with an explicit grant.
		List<ACL> acl = acl(ZnodeGrant.SHARED);
		builder.authorization(
				users.stream().filter((user) -> !user.isCertificate()).map(DigestCredentials::authInfo).toList());
		builder.aclProvider(new ACLProvider() {

			@Override
			public List<ACL> getDefaultAcl() {
				return acl;
			}

			@Override
			public List<ACL> getAclForPath(String path) {
				return acl;
			}

		});
	}

	/**
	 * Parses an ACL entry in the format of ZooKeeper's command line, such as
	 * {@code digest:backup:7mX2n4…=:r}. The subject of an {@code x509} entry is
	 * normalized.
	 * @param text the scheme, id and permissions (letters from {@code cdrwa}), separated
	 * by colons
	 * @return the entry
	 * @throws IllegalArgumentException if the text is not a valid entry
	 */
	public static ACL parse(String text) {
		int firstColon = text.indexOf(':');
		int lastColon = text.lastIndexOf(':');
		if (firstColon <= 0 || lastColon - firstColon < 2 || lastColon == text.length() - 1) {
			throw invalidEntry(text);
		}
		int bits = 0;
		for (char letter : text.substring(lastColon + 1).toCharArray()) {
			bits |= switch (letter) {
				case 'c' -> Perms.CREATE;
				case 'd' -> Perms.DELETE;
				case 'r' -> Perms.READ;
				case 'w' -> Perms.WRITE;
				case 'a' -> Perms.ADMIN;
				default -> throw invalidEntry(text);
			};
		}
		String id = text.substring(firstColon + 1, lastColon);
		if (text.startsWith("x509:")) {
			return new ACL(bits, new DigestCredentials(id, "").id());
		}
		return new ACL(bits, new Id(text.substring(0, firstColon), id));
	}

	private static IllegalArgumentException invalidEntry(String text) {
		return new IllegalArgumentException("'" + text
				+ "' is not an ACL entry: it must be scheme:id:permissions, such as digest:backup:7mX2n4w9=:r or world:anyone:cdrwa");
	}

}
