package io.roster.locks.spring;

import io.roster.locks.client.LockClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Lets each {@link LockClient} of an instance in a lane stand by. A laptop or a canary
 * must not take the nightly job away from the normal instances.
 */
final class LaneStandby implements BeanPostProcessor {

	private static final Logger log = LoggerFactory.getLogger(LaneStandby.class);

	private static final String LEAD = "roster.locks.client.lead-in-lane";

	private final Environment environment;

	LaneStandby(Environment environment) {
		this.environment = environment;
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String name) {
		if (bean instanceof LockClient client && StringUtils.hasText(this.environment.getProperty("roster.lane"))
				&& !this.environment.getProperty(LEAD, Boolean.class, false)) {
			log.info(
					"This instance is in a lane: it does not lead, and skips locked tasks. To change this, set {}=true",
					LEAD);
			client.standBy();
		}
		return bean;
	}

}
