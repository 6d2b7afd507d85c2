package io.roster.entitytests;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Convert;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OneToOne;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.Version;
import org.hibernate.annotations.Formula;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;

/** An entity without a version, with each kind of property. */
@Entity
class Purchase {

	@Id
	long id;

	String code = "";

	long total;

	/** A value that the database rounds. */
	Instant created = Instant.ofEpochSecond(1_800_000_000, 123_456_789);

	/** A value that the database rounds. */
	BigDecimal price = new BigDecimal("19.999");

	/** A value whose class has no {@code equals}. */
	@Convert(converter = AsText.class)
	@Nullable StringBuilder remark;

	/** A JSON document whose class has no {@code equals}. */
	@JdbcTypeCode(SqlTypes.JSON)
	@Nullable Preferences preferences;

	@Embedded
	Label label = new Label();

	@JdbcTypeCode(SqlTypes.JSON)
	Map<String, Long> settings = new HashMap<>(Map.of("flags", 0L, "a", 1L));

	@ElementCollection
	@OrderColumn
	List<Item> items = new ArrayList<>();

	@ElementCollection
	Set<Long> tags = new HashSet<>();

	@OneToMany(mappedBy = "purchase", cascade = CascadeType.ALL, orphanRemoval = true)
	List<Line> lines = new ArrayList<>();

	/** A versioned entity to which a refresh cascades. */
	@OneToOne(cascade = CascadeType.ALL)
	Wallet voucher = new Wallet();

	/** A versioned entity to which no refresh cascades. */
	@ManyToOne(cascade = CascadeType.PERSIST)
	Wallet wallet = new Wallet();

	@OneToOne(mappedBy = "purchase")
	@Nullable Payment payment;

	@Formula("(select count(*) from booking b where b.purchase = id)")
	int bookings;

	/** Makes Hibernate write the row at each flush, because it always seems changed. */
	void addValuesWithoutEquals() {
		this.remark = new StringBuilder("urgent");
		this.preferences = new Preferences();
	}

	void addLine(long lineId) {
		Line line = new Line();
		line.id = lineId;
		line.purchase = this;
		this.lines.add(line);
	}

	Line firstLine() {
		return this.lines.stream().filter((line) -> line.id == this.id).findAny().orElseThrow();
	}

	@Embeddable
	static class Label {

		String city = "Ulm";

		long receipt;

	}

	@Embeddable
	static class Item {

		long reserved;

	}

	static class Preferences {

		public String language = "en";

		public long size;

	}

	@Entity(name = "Line")
	static class Line {

		@Id
		long id;

		long quantity;

		@ElementCollection
		Set<Long> notes = new HashSet<>();

		@ManyToOne
		@Nullable Purchase purchase;

	}

	@Entity(name = "Payment")
	static class Payment {

		@Id
		long id;

		@OneToOne
		@Nullable Purchase purchase;

	}

	@Entity(name = "Wallet")
	static class Wallet {

		@Id
		long id;

		@Version
		long version;

		long balance;

	}

	static class AsText implements AttributeConverter<StringBuilder, String> {

		@Override
		public @Nullable String convertToDatabaseColumn(@Nullable StringBuilder value) {
			return Objects.toString(value, null);
		}

		@Override
		public @Nullable StringBuilder convertToEntityAttribute(@Nullable String column) {
			return (column != null) ? new StringBuilder(column) : null;
		}

	}

}
