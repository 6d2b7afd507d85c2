package io.roster.entitytests;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * A random sequence of loads, changes and locked calls. The seed determines all steps.
 */
final class Program {

	private final Store store;

	private final Random random;

	private final boolean usesAnnotation;

	private final List<String> steps = new ArrayList<>();

	private final List<LongConsumer> references = new ArrayList<>();

	private int marks;

	Program(Store store, long seed, boolean usesAnnotation) {
		this.store = store;
		this.random = new Random(new SplittableRandom(seed).nextLong());
		this.usesAnnotation = usesAnnotation;
	}

	Outcome run(boolean hasSecondWriter) {
		this.store.deleteAll();
		this.store.save(1);
		this.store.inTransaction(() -> this.store.find(1).addValuesWithoutEquals());
		boolean isRequest = this.random.nextBoolean();
		// The second writer would not see an insert of the open transaction.
		boolean callerInserts = this.random.nextBoolean() && (isRequest || !hasSecondWriter);
		if (!callerInserts) {
			this.store.save(2);
		}
		this.steps.add(isRequest ? "request" : "transaction");
		Consumer<Runnable> caller = isRequest ? this.store::inRequest : this.store::inTransaction;
		Throwable failure = catchThrowable(() -> caller.accept(() -> play(callerInserts, hasSecondWriter)));
		Map<Cell, Long> storedMarks = new EnumMap<>(Cell.class);
		for (Cell cell : Cell.values()) {
			storedMarks.put(cell, cell.storedMarks(this.store));
		}
		return new Outcome(this.steps, failure, storedMarks, rows());
	}

	private void play(boolean callerInserts, boolean hasSecondWriter) {
		if (callerInserts) {
			this.steps.add("insert 2");
			this.store.save(2);
		}
		repeat(4, this::callerStep);
		if (hasSecondWriter) {
			this.store.asOtherWriter(() -> repeat(2, this::otherWriterStep));
		}
		repeat(3, () -> {
			lockedCall();
			repeat(2, this::callerStep);
		});
		this.store.inTransaction(() -> this.steps.add("commit"));
	}

	private void callerStep() {
		int kind = this.random.nextInt(5);
		if (kind == 0) {
			change("caller", this.store.find(anyId()));
		}
		else if (kind <= 2 || this.references.isEmpty()) {
			long id = anyId();
			Cell cell = anyCell();
			this.steps.add("caller holds " + cell + " of " + id);
			this.references.add(cell.open(this.store.find(id)));
		}
		else {
			int index = this.random.nextInt(this.references.size());
			this.steps.add("caller writes reference " + index);
			this.references.get(index).accept(nextMark());
		}
	}

	private void otherWriterStep() {
		Purchase purchase = this.store.find(anyId());
		if (this.random.nextInt(8) == 0) {
			this.steps.add("other writer books " + purchase.id);
			this.store.jdbc.update("insert into booking values (?)", purchase.id);
		}
		else {
			change("other writer", purchase);
		}
	}

	private void lockedCall() {
		long id = anyId();
		switch (this.random.nextInt(5)) {
			case 0 -> locked(null, () -> this.steps.add("unrelated method"));
			case 1 -> locked(null, () -> change("method finds and", this.store.find(id)));
			case 2 -> locked(null, () -> change("method queries and", this.store.purchases.findByCode("P" + id)));
			case 3 -> locked(null, () -> pay(this.store.find(id)));
			default -> {
				Purchase argument = this.store.find(id);
				locked(argument, () -> change("method receives and", argument));
			}
		}
	}

	private void locked(@Nullable Purchase argument, Runnable work) {
		if (this.usesAnnotation) {
			this.store.methods.locked(argument, work);
			return;
		}
		try (HeldLock lock = this.store.context.getBean(LockClient.class).acquire("purchases")) {
			this.store.inTransaction(work);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void pay(Purchase purchase) {
		this.steps.add("method pays " + purchase.id);
		if (purchase.payment == null) {
			Purchase.Payment payment = new Purchase.Payment();
			payment.id = purchase.id;
			payment.purchase = purchase;
			purchase.payment = payment;
			this.store.entities.persist(payment);
		}
	}

	private void change(String actor, Purchase purchase) {
		Cell cell = anyCell();
		this.steps.add(actor + " changes " + cell + " of " + purchase.id);
		cell.open(purchase).accept(nextMark());
	}

	private List<String> rows() {
		List<String> rows = new ArrayList<>();
		for (String table : List.of("purchase", "purchase_items", "purchase_tags", "line", "line_notes", "payment",
				"wallet")) {
			rows.add(table
					+ this.store.jdbc.queryForList("select t::text from " + table + " t order by 1", String.class));
		}
		return rows;
	}

	private void repeat(int most, Runnable step) {
		int count = 1 + this.random.nextInt(most);
		for (int i = 0; i < count; i++) {
			step.run();
		}
	}

	/** Prefers one purchase, so that the steps often meet. */
	private long anyId() {
		return (this.random.nextInt(4) == 0) ? 1 : 2;
	}

	private Cell anyCell() {
		return Cell.values()[this.random.nextInt(Cell.values().length)];
	}

	private long nextMark() {
		return 1L << this.marks++;
	}

	record Outcome(List<String> steps, @Nullable Throwable failure, Map<Cell, Long> marks, List<String> rows) {
	}

}
