package io.roster.locks.spring;

import io.roster.locks.client.LockClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * A {@link BeanPostProcessor} that puts every {@link LockClient} into standby mode if the
 * instance runs in a lane (a named group of instances, set by {@code roster.lane}),
 * unless {@code roster.locks.client.lead-in-lane} is enabled. This prevents a developer's
 * laptop or a canary from taking over the leadership and the scheduled tasks of the
 * regular instances.
 */
final class LaneStandby implements BeanPostProcessor {

	private static final Logger log = LoggerFactory.getLogger(LaneStandby.class);

	private static final String LEAD_IN_LANE_PROPERTY = "roster.locks.client.lead-in-lane";

	private final Environment environment;

	LaneStandby(Environment environment) {
		this.environment = environment;
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String name) {
		if (bean instanceof LockClient client && requiresStandby()) {
			log.info(
					"This instance is in a lane: it does not lead, and skips locked tasks. To change this, set {}=true",
					LEAD_IN_LANE_PROPERTY);
			client.standBy();
		}
		return bean;
	}

	private boolean requiresStandby() {
		boolean isInLane = StringUtils.hasText(this.environment.getProperty("roster.lane"));
		return isInLane && !this.environment.getProperty(LEAD_IN_LANE_PROPERTY, Boolean.class, false);
	}

}
