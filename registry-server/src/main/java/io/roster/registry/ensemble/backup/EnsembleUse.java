package io.roster.registry.ensemble.backup;

import java.util.List;

import io.roster.registry.access.acl.AclProperties;
import io.roster.registry.shared.ZnodeRoots;
import org.apache.zookeeper.client.ConnectStringParser;

/**
 * Says how much of the ensemble belongs to this installation.
 *
 * @param mayBeShared whether other products may have znodes beside Roster's roots
 * @param applicationRoots the further roots that the operator has assigned to Roster's
 * applications
 */
public record EnsembleUse(boolean mayBeShared, List<String> applicationRoots) {

	static final EnsembleUse EXCLUSIVE = new EnsembleUse(false, List.of());

	public static EnsembleUse of(String connectString, boolean hasEmbeddedMember, AclProperties properties) {
		boolean hasChroot = new ConnectStringParser(connectString).getChrootPath() != null;
		if (hasEmbeddedMember || hasChroot || properties.ownEnsemble()) {
			return EXCLUSIVE;
		}
		return new EnsembleUse(true, properties.sharedRoots().stream().map(ZnodeRoots::absolute).toList());
	}

}
