package io.roster.lockservice;

import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

import io.roster.coordination.Coordination;
import io.roster.coordination.Subscription;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.acl.AclKeeper;
import io.roster.coordination.acl.AclPlan;
import io.roster.locks.replica.ZooKeeperLocks;
import jakarta.annotation.PreDestroy;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/**
 * Restricts the ACLs of znodes that other programs create below the root of the locks
 * with ZooKeeper's default ACL, which is open to everyone. This applies to the znode of
 * each new lock, and to queue nodes whose names could be guessed.
 * <p>
 * Curator and the Go client put 128 random bits into the name of a queue node. Only a
 * client that may list the lock can learn such a name, so these nodes are skipped, which
 * saves a request.
 */
@Component
@ConditionalOnProperty("roster.zookeeper.username")
class LockAcls {

	private static final Pattern RANDOM_ID = Pattern.compile("[0-9a-f]{32}|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

	private final Subscription subscription;

	/**
	 * Subscribes to the znodes of the locks in order to restrict their ACLs, and starts
	 * an asynchronous correction of the root and the existing locks.
	 */
	LockAcls(Coordination coordination, ZooKeeperLocks locks, LockServiceProperties properties) {
		AclPlan plan = AclPlan.of(coordination.access()).withTree(properties.root(), ZnodeGrant.SHARED, 1);
		AclKeeper keeper = new AclKeeper(coordination, plan);
		this.subscription = locks.subscribeToZnodes(keeper.listener(LockAcls::mayBeGuessed));
		var _ = keeper.converge();
	}

	private static boolean mayBeGuessed(String path) {
		return !RANDOM_ID.matcher(path.substring(path.lastIndexOf('/') + 1)).find();
	}

	@PreDestroy
	void close() {
		this.subscription.close();
	}

}
