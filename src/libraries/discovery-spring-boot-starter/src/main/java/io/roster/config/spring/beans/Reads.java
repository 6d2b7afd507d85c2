package io.roster.config.spring.beans;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The fields whose values some code has kept. A field belongs to the most specific class
 * by which the code knows its object, because several beans may inherit the field.
 */
final class Reads {

	final Map<Class<?>, Set<String>> fields = new HashMap<>();

	/** The names of the fields that the code assigns, in any class. */
	final Set<String> written = new HashSet<>();

	/** The names of the classes that have returned a kept value from unexamined code. */
	final Set<String> unexamined = new HashSet<>();

	/** The names of the classes whose instances lambdas and new objects have received. */
	final Set<String> captured = new HashSet<>();

	/** The names of the classes whose instances may have been copied unseen. */
	final Set<String> handedOver = new HashSet<>();

	boolean hasUnreadableCode;

	/**
	 * Returns whether the code has kept one of the given fields.
	 * @param exactly whether to ignore code that knows the object only by a supertype
	 */
	boolean include(BoundFields.Fields wanted, boolean exactly) {
		for (Map.Entry<Class<?>, Set<String>> read : this.fields.entrySet()) {
			Class<?> owner = read.getKey();
			boolean fits = exactly ? owner == wanted.type() : owner.isAssignableFrom(wanted.type());
			if (fits && !Collections.disjoint(read.getValue(), wanted.names())) {
				return true;
			}
		}
		return false;
	}

}
