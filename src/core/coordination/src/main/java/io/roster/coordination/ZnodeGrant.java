package io.roster.coordination;

/**
 * The permissions of applications on a znode that one of Roster's services creates.
 * Roster's services always have all permissions, and unknown users have none. In any
 * other process, all grants are equivalent: a new znode belongs to the process's own
 * user.
 */
public enum ZnodeGrant {

	/**
	 * No permissions. Used for Roster's internal records.
	 */
	PRIVATE,

	/**
	 * Read permission. Used for leases, configuration, and instances that a service
	 * registers on behalf of others.
	 */
	READABLE,

	/**
	 * All permissions except changing the ACL. Used for the roots and for the ancestors
	 * of lock queue entries and instances, where applications create and delete znodes.
	 */
	SHARED

}
