package io.roster.advicetests

import io.roster.locks.spring.CurrentLock
import io.roster.locks.spring.WithLock
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Test
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.beans.factory.config.AutowireCapableBeanFactory
import org.springframework.boot.autoconfigure.EnableAutoConfiguration
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration
import org.springframework.boot.test.context.SpringBootTest
import org.springframework.context.annotation.Configuration
import org.springframework.context.annotation.Import
import org.springframework.test.annotation.DirtiesContext

/**
 * The names of locks with a value class as the argument. They must not change, or old and
 * new instances of an application would not exclude each other.
 */
@SpringBootTest(classes = [ValueClassNamesTests.Application::class], properties = ["roster.test.embedded=true"])
@DirtiesContext
class ValueClassNamesTests @Autowired constructor(
	private val orders: Orders,
	private val beans: AutowireCapableBeanFactory,
) {

	@Test
	fun valueClassIsNamedByItsValue() {
		assertThat(orders.byId(OrderId(4))).isEqualTo("k-4")
		assertThat(orders.byCode(Code("a"))).isEqualTo("k-a")
	}

	@Test
	fun nullableValueClassOfAPrimitiveIsNamedByItsValue() {
		assertThat(orders.byNullableId(OrderId(4))).isEqualTo("k-4")
	}

	@Test
	fun valueClassInAListIsNamedByItsValue() {
		assertThat(orders.byFirst(listOf(OrderId(4)))).isEqualTo("k-4")
		assertThat(orders.byFirst(listOf(Code("a")))).isEqualTo("k-a")
	}

	@Test
	fun toStringOfANullableValueClassGivesItsText() {
		assertThat(orders.byTextOfNullableId(OrderId(4))).isEqualTo("k-OrderId(value=4)")
	}

	@Test
	fun nullableValueClassOfAStringIsNamedByItsValue() {
		assertThat(orders.byNullableCode(Code("a"))).isEqualTo("k-a")
	}

	@Test
	fun propertyOfANullableValueClassOfAPrimitiveGivesItsValue() {
		assertThat(orders.byValueOfNullableId(OrderId(4))).isEqualTo("k-4")
	}

	@Test
	fun propertyOfAValueClassOfAPrimitiveIsRejectedAtTheStart() {
		assertThatThrownBy { beans.createBean(ValueOfId::class.java) }
			.hasMessageContaining("long has no property 'value'")
	}

	@Test
	fun propertyOfAValueClassOfAStringFailsTheCall() {
		assertThatThrownBy { orders.byValueOfCode(Code("a")) }.hasMessageContaining("has no name: #id.value fails")
	}

	@JvmInline
	value class OrderId(val value: Long)

	@JvmInline
	value class Code(val value: String)

	open class Orders {

		@WithLock("k-#{#id}")
		open fun byId(id: OrderId): String = CurrentLock.get().lock()

		@WithLock("k-#{#id}")
		open fun byNullableId(id: OrderId?): String = CurrentLock.get().lock()

		@WithLock("k-#{#ids[0]}")
		open fun byFirst(ids: List<Any>): String = CurrentLock.get().lock()

		@WithLock("k-#{#id.toString()}")
		open fun byTextOfNullableId(id: OrderId?): String = CurrentLock.get().lock()

		@WithLock("k-#{#id.value}")
		open fun byValueOfNullableId(id: OrderId?): String = CurrentLock.get().lock()

		@WithLock("k-#{#id}")
		open fun byCode(id: Code): String = CurrentLock.get().lock()

		@WithLock("k-#{#id}")
		open fun byNullableCode(id: Code?): String = CurrentLock.get().lock()

		@WithLock("k-#{#id.value}")
		open fun byValueOfCode(id: Code): String = CurrentLock.get().lock()

	}

	open class ValueOfId {

		@WithLock("k-#{#id.value}")
		open fun byValueOfId(id: OrderId): String = CurrentLock.get().lock()

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration(exclude = [DataSourceAutoConfiguration::class])
	@Import(Orders::class)
	class Application

}
