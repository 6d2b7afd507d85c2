package io.roster.databasetests;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Convert;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.OneToMany;

/** An entity with collections, and with values that differ when they are read again. */
@Entity
class Cart {

	@Id
	String id = UUID.randomUUID().toString();

	long total;

	/** The database rounds it. */
	Instant created = Instant.ofEpochSecond(1_800_000_000, 123_456_789);

	/** Its class has no {@code equals}. */
	@Convert(converter = AsText.class)
	StringBuilder remark = new StringBuilder();

	@ElementCollection
	Set<String> tags = new HashSet<>();

	@OneToMany(cascade = CascadeType.ALL)
	@JoinColumn(name = "parent")
	List<Cart> parts = new ArrayList<>();

	static class AsText implements AttributeConverter<StringBuilder, String> {

		@Override
		public String convertToDatabaseColumn(StringBuilder value) {
			return value.toString();
		}

		@Override
		public StringBuilder convertToEntityAttribute(String column) {
			return new StringBuilder(column);
		}

	}

}
