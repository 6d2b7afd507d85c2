package io.roster.entitytests;

import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

import org.hibernate.Hibernate;

/**
 * A place in a purchase where a step leaves its mark. A mark is one bit, so the rows show
 * exactly which writes have survived.
 */
enum Cell {

	COLUMN("total from purchase"), EMBEDDED("receipt from purchase"),
	JSON("(settings->>'flags')::bigint from purchase"), ELEMENT("reserved from purchase_items"),
	COLLECTION("tags from purchase_tags"), CHILD("quantity from line"), COLLECTION_OF_CHILD("notes from line_notes"),
	NEW_CHILD("id - 10 from line where id > 10"), VERSIONED("balance from wallet where id > 0"),
	VERSIONED_CHILD("balance from wallet where id < 0");

	private final String query;

	Cell(String query) {
		this.query = query;
	}

	/** Returns a writer that holds a reference to the innermost object of the cell. */
	LongConsumer open(Purchase purchase) {
		return switch (this) {
			case COLUMN -> (mark) -> purchase.total |= mark;
			case EMBEDDED -> holding(purchase.label, (label, mark) -> label.receipt |= mark);
			case JSON -> holding(purchase.settings, (settings, mark) -> settings.merge("flags", mark, Long::sum));
			case ELEMENT -> holding(purchase.items.get(0), (item, mark) -> item.reserved |= mark);
			case COLLECTION -> holding(purchase.tags, Set::add);
			case CHILD -> holding(purchase.firstLine(), (line, mark) -> line.quantity |= mark);
			case COLLECTION_OF_CHILD -> holding(purchase.firstLine().notes, Set::add);
			case NEW_CHILD -> (mark) -> purchase.addLine(mark + 10);
			case VERSIONED -> holding(purchase.wallet, (wallet, mark) -> wallet.balance |= mark);
			case VERSIONED_CHILD -> holding(purchase.voucher, (voucher, mark) -> voucher.balance |= mark);
		};
	}

	private static <T> LongConsumer holding(T target, BiConsumer<T, Long> write) {
		Hibernate.initialize(target);
		return (mark) -> write.accept(target, mark);
	}

	/** Returns the marks that the database has in this cell of all purchases. */
	long storedMarks(Store store) {
		return store.number("select coalesce(bit_or(mark), 0) from (select " + this.query + ") cell (mark)");
	}

}
