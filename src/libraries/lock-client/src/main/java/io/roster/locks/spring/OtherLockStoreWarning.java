package io.roster.locks.spring;

import io.roster.locks.spring.withlock.method.Warnings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;

/**
 * Warns at the start if another library's bean has taken the place of Roster's. A bean
 * from the application's own packages is a deliberate choice, and gets no warning.
 *
 * @param contract the interface that both beans implement
 * @param rosterType the class of the bean that Roster would define
 * @param beans the application's beans
 */
record OtherLockStoreWarning(Class<?> contract, Class<?> rosterType,
		ConfigurableListableBeanFactory beans) implements SmartInitializingSingleton {

	private static final Logger log = LoggerFactory.getLogger(OtherLockStoreWarning.class);

	@Override
	public void afterSingletonsInstantiated() {
		Warnings.check(this::checkBeans);
	}

	private void checkBeans() {
		for (String name : this.beans.getBeanNamesForType(this.contract, true, false)) {
			if (!this.beans.containsBeanDefinition(name) || this.beans.isTypeMatch(name, this.rosterType)) {
				continue;
			}
			if (this.beans.getBeanDefinition(name) instanceof AnnotatedBeanDefinition definition) {
				warnIfFromLibrary(name, definition.getMetadata().getClassName());
			}
		}
	}

	private void warnIfFromLibrary(String name, String source) {
		if (!belongsToApplication(source)) {
			log.warn(
					"The {} '{}' of {} is used instead of Roster's {}. "
							+ "Instances with different lock stores do not exclude each other. "
							+ "To use Roster, exclude that configuration",
					this.contract.getSimpleName(), name, source, this.rosterType.getSimpleName());
		}
	}

	private boolean belongsToApplication(String className) {
		if (!AutoConfigurationPackages.has(this.beans)) {
			return false;
		}
		return AutoConfigurationPackages.get(this.beans).stream().anyMatch((name) -> className.startsWith(name + "."));
	}

}
