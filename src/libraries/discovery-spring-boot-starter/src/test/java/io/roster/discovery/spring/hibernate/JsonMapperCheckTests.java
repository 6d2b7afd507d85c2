package io.roster.discovery.spring.hibernate;

import java.util.Map;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceConfiguration;
import org.hibernate.Version;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/** The module {@code src/tests/footprint} tests a Hibernate that has a second mapper. */
@Tag("slow")
class JsonMapperCheckTests {

	@Test
	void anApplicationStartsIfHibernateCanUseOnlyJackson2() {
		assumeThat(Version.getVersionString()).startsWith("7.2.");
		try (EntityManagerFactory factory = new PersistenceConfiguration("json").managedClass(Parcel.class)
			.property(PersistenceConfiguration.JDBC_URL, "jdbc:h2:mem:")
			.createEntityManagerFactory()) {
			assertThat(factory.getMetamodel().getEntities()).hasSize(1);
		}
	}

	@Entity
	static class Parcel {

		@Id
		long id;

		@JdbcTypeCode(SqlTypes.JSON)
		Map<String, String> labels = Map.of();

	}

}
