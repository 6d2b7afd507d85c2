package io.roster.locks.spring;

import io.roster.fencing.FencingGuard;
import org.hibernate.Session;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mybatis.spring.SqlSessionHolder;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.aot.AotServices;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.reflection;

class WithLockRuntimeHintsTests {

	private final RuntimeHints hints = new RuntimeHints();

	@BeforeEach
	void registerHints() {
		AotServices.factories()
			.load(RuntimeHintsRegistrar.class)
			.stream()
			.filter(WithLockRuntimeHints.class::isInstance)
			.forEach((registrar) -> registrar.registerHints(this.hints, getClass().getClassLoader()));
	}

	@Test
	void optionalLibrariesCanBeDetected() {
		assertThat(reflection().onType(FencingGuard.class)).accepts(this.hints);
		assertThat(reflection().onType(Session.class)).accepts(this.hints);
		assertThat(reflection().onType(SqlSessionHolder.class)).accepts(this.hints);
		assertThat(reflection().onType(ConnectionHolder.class)).accepts(this.hints);
		assertThat(reflection().onType(EntityManagerHolder.class)).accepts(this.hints);
		assertThat(reflection().onType(TransactionSynchronizationManager.class)).accepts(this.hints);
	}

}
