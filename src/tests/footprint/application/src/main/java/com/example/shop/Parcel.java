package com.example.shop;

import java.io.Serializable;
import java.time.LocalDate;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;

/** An entity with a JSON column. Hibernate chooses a JSON library from the class path. */
@Entity
class Parcel {

	@Id
	long id;

	@JdbcTypeCode(SqlTypes.JSON)
	@Nullable Delivery delivery;

	record Delivery(String street, LocalDate day) implements Serializable {
	}

}
