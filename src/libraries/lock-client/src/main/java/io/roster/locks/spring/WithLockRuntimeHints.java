package io.roster.locks.spring;

import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/**
 * Registers the reflection hints that {@link WithLock} needs to detect transactions,
 * persistence libraries, the fencing guard and discovery in a native image. Without these
 * hints, the libraries would be treated as absent.
 */
final class WithLockRuntimeHints implements RuntimeHintsRegistrar {

	/** The classes that are looked up by name to detect optional libraries. */
	private static final List<String> OPTIONAL_TYPES = List.of("io.roster.fencing.FencingGuard",
			"org.hibernate.Session", "org.mybatis.spring.SqlSessionHolder",
			"org.springframework.jdbc.datasource.ConnectionHolder", "org.springframework.orm.jpa.EntityManagerHolder",
			"org.springframework.transaction.support.TransactionSynchronizationManager");

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		for (String type : OPTIONAL_TYPES) {
			hints.reflection().registerTypeIfPresent(classLoader, type);
		}
		hints.reflection()
			.registerTypeIfPresent(classLoader, InstanceLookup.SOURCE_TYPE, MemberCategory.INVOKE_PUBLIC_METHODS);
	}

}
