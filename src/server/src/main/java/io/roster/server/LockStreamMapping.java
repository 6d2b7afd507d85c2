package io.roster.server;

import java.lang.reflect.Method;
import java.util.Set;

import io.roster.lockservice.LockServiceApplication;
import org.jspecify.annotations.Nullable;

import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/**
 * A handler mapping that lets the registry server and the lock service share the path
 * {@code /api/v1/stream}. Requests with the {@code locks} parameter stream locks, and all
 * other requests stream services.
 */
final class LockStreamMapping extends RequestMappingHandlerMapping {

	private static final Set<String> STREAM = Set.of("/api/v1/stream");

	private static final String LOCK_SERVICE = LockServiceApplication.class.getPackageName();

	@Override
	protected @Nullable RequestMappingInfo getMappingForMethod(Method method, Class<?> handlerType) {
		RequestMappingInfo mapping = super.getMappingForMethod(method, handlerType);
		if (mapping == null) {
			return null;
		}
		boolean isLockStream = handlerType.getPackageName().startsWith(LOCK_SERVICE)
				&& mapping.getPatternValues().equals(STREAM);
		if (!isLockStream) {
			return mapping;
		}
		return mapping.mutate().params("locks").build();
	}

}
