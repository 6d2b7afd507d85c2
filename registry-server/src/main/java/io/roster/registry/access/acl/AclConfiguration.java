package io.roster.registry.access.acl;

import java.util.List;

import io.roster.coordination.Coordination;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.acl.AclKeeper;
import io.roster.coordination.acl.AclPlan;
import io.roster.discovery.ReportNode;
import io.roster.discovery.lane.Shares;
import io.roster.discovery.reserve.ReserveFormat;
import io.roster.registry.shared.ZnodeRoots;
import org.apache.zookeeper.common.PathUtils;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.Assert;

/**
 * Configures the {@link AclKeeper} with the ACL that each part of the znode tree must
 * have.
 * <p>
 * The roots, the services in Curator's layout and the locks get exactly the planned ACL,
 * so a replaced user loses access to them. Instance znodes and the entries of a lock's
 * queue belong to the user that created them.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty("roster.zookeeper.username")
class AclConfiguration {

	/**
	 * The tree depth that covers a root and its direct children.
	 */
	private static final int CHILDREN = 1;

	/**
	 * Creates the keeper with a plan in which Roster's internal data is private,
	 * applications may read the configuration and write to the roots of instances,
	 * services and locks, and each configured team owns its znode. If Roster has the
	 * ensemble to itself, the plan also protects {@code /} and {@code /zookeeper}.
	 * Otherwise the keeper leaves open what Kafka or Dubbo uses.
	 * @throws InvalidConfigurationPropertyValueException if a team is invalid, or its
	 * path overlaps a path of Roster or of another team
	 */
	@Bean
	AclKeeper aclKeeper(Coordination coordination, AclProperties properties, ZnodeRoots roots,
			NeighbourSearch neighbours) {
		AclPlan plan = AclPlan.of(coordination.access())
			.withTree(ZnodeRoots.ROSTER, ZnodeGrant.PRIVATE, AclPlan.ALL)
			.withNode(ReportNode.ROOT, ZnodeGrant.READABLE)
			.withNode(Shares.PATH, ZnodeGrant.READABLE)
			.withTree(ReserveFormat.ROOT, ZnodeGrant.READABLE, AclPlan.ALL)
			.withTree(ZnodeRoots.CONFIG_HISTORY, ZnodeGrant.READABLE, AclPlan.ALL)
			.withTree(roots.config(), ZnodeGrant.READABLE, AclPlan.ALL)
			.withTree(roots.instances(), ZnodeGrant.SHARED, 0)
			.withTree(roots.services(), ZnodeGrant.SHARED, CHILDREN)
			.withTree(roots.locks(), ZnodeGrant.SHARED, CHILDREN);
		for (String bucket : ReportNode.BUCKETS) {
			plan = plan.withTree(bucket, ZnodeGrant.SHARED, 0);
		}
		for (String root : properties.sharedRoots()) {
			plan = plan.withTree(ZnodeRoots.absolute(root), ZnodeGrant.SHARED, 0);
		}
		ReservedPaths reserved = ReservedPaths.of(roots, properties);
		for (int i = 0; i < properties.teams().size(); i++) {
			AclProperties.Team team = properties.teams().get(i);
			plan = withTeam(plan, "roster.zookeeper.teams[" + i + "]", team, reserved);
			reserved = reserved.with(List.of(team.strippedPath()));
		}
		if (properties.ownEnsemble()) {
			plan = plan.withNode("/", ZnodeGrant.READABLE)
				.withNode("/zookeeper", ZnodeGrant.READABLE)
				.withTree("/zookeeper/quota", ZnodeGrant.READABLE, AclPlan.ALL);
		}
		return new AclKeeper(coordination, plan, neighbours);
	}

	private static AclPlan withTeam(AclPlan plan, String property, AclProperties.Team team, ReservedPaths reserved) {
		String path = team.strippedPath();
		try {
			PathUtils.validatePath(path);
			Assert.isTrue(!path.equals("/") && reserved.findOverlap(path).isEmpty(),
					"Roster or another team has its data there");
			return plan.withOwner(path, team.user());
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidConfigurationPropertyValueException(property, team, ex.getMessage() + ".");
		}
	}

}
