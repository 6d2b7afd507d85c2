package io.roster.registry.ensemble.znode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.roster.coordination.Coordination;
import io.roster.ensemble.EmbeddedMember;
import io.roster.registry.access.acl.AclProperties;
import io.roster.registry.config.ConfigTree;
import io.roster.registry.ensemble.backup.EnsembleUse;
import io.roster.registry.ensemble.backup.ForeignTrees;
import io.roster.registry.shared.ZnodeRoots;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Recognizes the znodes of other programs in a shared ensemble. Never blocks.
 */
@Component
class OtherPrograms {

	private final ConfigTree config;

	private final ForeignTrees trees;

	OtherPrograms(Coordination coordination, ZnodeRoots roots, AclProperties acl, ConfigTree config,
			ObjectProvider<EmbeddedMember> member) {
		String connectString = coordination.client().getZookeeperClient().getCurrentConnectionString();
		EnsembleUse use = EnsembleUse.of(connectString, member.getIfAvailable() != null, acl);
		Set<String> own = new HashSet<>(use.applicationRoots());
		own.addAll(List.of(ZnodeRoots.ROSTER, roots.instances(), roots.services(), roots.locks(), roots.config()));
		this.trees = use.mayBeShared() ? new ForeignTrees(own, Set.of()) : ForeignTrees.NONE;
		this.config = config;
	}

	/** Returns whether the znode is, or may be, another program's. */
	boolean owns(String path) {
		return this.trees.treeOf(path) != null || this.config.mayBelongToKafka(path);
	}

	/** Returns whether the znode is above Roster's roots, so that its data is foreign. */
	boolean ownsDataOf(String path) {
		return this.trees.isCommonParent(path) || this.config.mayBelongToKafka(path);
	}

	/** Fails for a path whose owner is not known yet. */
	void requireKnownOwner(String path) {
		if (ZnodeRoots.isIn(path, this.config.root())) {
			this.config.latest().requireLoadedValues();
		}
	}

}
