package io.roster.registry.instances.registration;

import java.util.List;
import java.util.concurrent.TimeUnit;

import org.springframework.context.ApplicationContext;

/**
 * Lets registrations over HTTP expire at once, with the transaction that ends their TTL.
 */
public final class Expiries {

	private final RegistrationTable table;

	public Expiries(ApplicationContext context) {
		this.table = context.getBean(RegistrationTable.class);
	}

	public void expire(String instanceId) throws Exception {
		StoredRegistration found = RegistrationLookup.ofInstance(this.table, instanceId)
			.fetch(this.table.znodes())
			.get(30, TimeUnit.SECONDS);
		RegistrationPlan plan = found.planExpiry(StoredRegistration.version(found.recordNode()), List.of());
		RegistrationWriter.commit(this.table.znodes(), plan).get(30, TimeUnit.SECONDS).requireSuccess();
		this.table.caughtUp().get(30, TimeUnit.SECONDS);
	}

}
