package io.roster.entitytests;

import java.util.ArrayList;
import java.util.List;

import jakarta.persistence.Basic;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.OneToMany;

/**
 * An entity with bytecode enhancement. Refer to it only as {@link Store#CATALOG}, so that
 * the JVM does not load the class before it is enhanced.
 */
@Entity
class Catalog {

	@Id
	long id;

	long edition;

	@Basic(fetch = FetchType.LAZY)
	String preface = "";

	@OneToMany(cascade = CascadeType.ALL)
	@JoinColumn(name = "catalog_id")
	List<Purchase.Line> lines = new ArrayList<>();

}
