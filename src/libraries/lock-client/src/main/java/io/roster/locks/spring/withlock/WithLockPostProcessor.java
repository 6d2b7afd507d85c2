package io.roster.locks.spring.withlock;

import java.lang.annotation.Annotation;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Checks the {@code @WithLock} methods of each bean, and adds {@link TransactionHolds}
 * behind all other advice. No order of an advisor comes after that of transactions.
 */
public final class WithLockPostProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor
		implements MergedBeanDefinitionPostProcessor {

	private static final long serialVersionUID = 1L;

	private final Class<? extends Annotation> annotationType;

	private final transient Environment environment;

	private final transient Set<Class<?>> checked = ConcurrentHashMap.newKeySet();

	public WithLockPostProcessor(Class<? extends Annotation> annotationType, Environment environment) {
		this.annotationType = annotationType;
		this.environment = environment;
		this.advisor = new DefaultPointcutAdvisor(new AnnotationMatchingPointcut(null, annotationType, true),
				new TransactionHolds());
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
		if (!this.checked.contains(type) && AnnotationUtils.isCandidateClass(type, this.annotationType)) {
			ReflectionUtils.doWithMethods(type,
					(method) -> LockedMethod.of(AopUtils.getMostSpecificMethod(method, type), this.annotationType,
							this.environment),
					ReflectionUtils.USER_DECLARED_METHODS
						.and((method) -> AnnotatedElementUtils.hasAnnotation(method, this.annotationType)));
			this.checked.add(type);
		}
		return super.postProcessAfterInitialization(bean, beanName);
	}

	@Override
	public void postProcessMergedBeanDefinition(RootBeanDefinition definition, Class<?> type, String beanName) {
		Stream.of(definition.getInitMethodNames(), definition.getDestroyMethodNames())
			.filter(Objects::nonNull)
			.flatMap(Stream::of)
			.flatMap((name) -> Stream.ofNullable(ReflectionUtils.findMethod(type, name)))
			.filter((method) -> AnnotatedElementUtils.hasAnnotation(method, this.annotationType))
			.forEach((method) -> {
				throw new IllegalStateException("@WithLock on %s cannot work: %s"
					.formatted(ClassUtils.getQualifiedMethodName(method), LockedMethod.WITHOUT_PROXY));
			});
	}

}
