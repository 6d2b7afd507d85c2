package io.roster.databasetests;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/** What a lock does to the entities of a request with open-in-view. */
@Tag("slow")
class LoadedEntitiesTests {

	@AutoClose
	private static final ConfigurableApplicationContext shop = Shop.run("roster.test.embedded=true",
			"spring.datasource.url=jdbc:h2:mem:entities", "spring.jpa.hibernate.ddl-auto=create");

	private final JdbcTemplate jdbc = shop.getBean(JdbcTemplate.class);

	private final EntityManagerFactory factory = shop.getBean(EntityManagerFactory.class);

	@AutoClose
	private final EntityManager view = this.factory.createEntityManager();

	private final Cart saved = new Cart();

	@BeforeEach
	void saveACart() {
		TransactionSynchronizationManager.bindResource(this.factory, new EntityManagerHolder(this.view));
		this.saved.tags.add("old");
		this.saved.parts.add(new Cart());
		locked(() -> this.view.persist(this.saved));
	}

	@AfterEach
	void endTheRequest() {
		TransactionSynchronizationManager.unbindResource(this.factory);
	}

	@Test
	void aRoundedValueIsNoConflict() {
		this.saved.total = 7;
		locked(() -> this.saved.total++);
		assertThat(load().total).isEqualTo(8);
	}

	@Test
	void changesOfDifferentColumnsAreBothKept() {
		Cart cart = load();
		cart.remark.append("urgent");
		this.jdbc.update("update cart set total = 5");
		locked(() -> cart.total++);
		assertThat(load().total).isEqualTo(6);
		assertThat(load().remark).hasToString("urgent");
	}

	@Test
	void theCallerKeepsCollectionsThatAreCurrent() {
		Cart cart = load();
		Set<String> loaded = cart.tags;
		List<Cart> lazy = cart.parts;
		loaded.add("before");
		locked(() -> loaded.add("inside"));
		assertThat(lazy).hasSize(1);
		assertThat(load().tags).containsOnly("old", "before", "inside");
	}

	@Test
	void aChangeOfAReplacedCollectionFails() {
		Cart cart = load();
		Set<String> tags = cart.tags;
		assertThat(tags).containsOnly("old");
		this.jdbc.update("update cart_tags set tags = 'new' where cart_id = ?", cart.id);
		locked(() -> assertThat(cart.tags).containsOnly("new"));
		assertThatThrownBy(() -> locked(() -> tags.add("mine"))).hasMessageContaining("from its entity again");
	}

	@Test
	void aDeletedChildDoesNotComeBack() {
		Cart cart = load();
		this.jdbc.update("delete from cart where id = ?", cart.parts.get(0).id);
		// Hibernate 7.2 cannot refresh the parent, and 7.4 can.
		assertThat(catchThrowable(() -> locked(() -> cart.total++))).satisfiesAnyOf(
				(failure) -> assertThat(failure).isNull(),
				(failure) -> assertThat(failure).hasMessageContaining("older than the lock"));
		assertThat(load().parts).isEmpty();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void theCostOfManyLoadedEntitiesIsLoggedOnce(CapturedOutput output) {
		locked(() -> Stream.generate(Cart::new).limit(100).forEach(this.view::persist));
		locked(() -> this.saved.total++);
		locked(() -> this.saved.total++);
		assertThat(output).containsOnlyOnce("checks 102 entities that were loaded before the lock");
	}

	private Cart load() {
		this.view.clear();
		return this.view.find(Cart.class, this.saved.id);
	}

	private void locked(Runnable work) {
		shop.getBean(Shop.Methods.class).transactional(this.saved.id, (lock) -> {
			work.run();
			return 0L;
		});
	}

}
