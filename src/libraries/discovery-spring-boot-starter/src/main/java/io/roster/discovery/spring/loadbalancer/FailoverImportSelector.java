package io.roster.discovery.spring.loadbalancer;

import org.springframework.context.annotation.ImportSelector;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Imports the configuration of the HTTP clients by name. Their adapters depend on this
 * package, so a class literal would cause a cycle.
 */
final class FailoverImportSelector implements ImportSelector {

	@Override
	public String[] selectImports(AnnotationMetadata importingClass) {
		return new String[] { "io.roster.discovery.spring.loadbalancer.clients.FailoverConfiguration" };
	}

}
