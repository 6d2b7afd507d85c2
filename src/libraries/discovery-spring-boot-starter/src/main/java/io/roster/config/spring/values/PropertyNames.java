package io.roster.config.spring.values;

import java.util.Locale;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Derives the forms in which property names are compared.
 */
public final class PropertyNames {

	private PropertyNames() {
	}

	/**
	 * Returns the name of the outermost list that contains a property, or the given name
	 * if it has no list index.
	 */
	public static ConfigurationPropertyName enclosingList(ConfigurationPropertyName name) {
		for (int i = 0; i < name.getNumberOfElements(); i++) {
			if (name.isNumericIndex(i)) {
				return name.chop(i);
			}
		}
		return name;
	}

	/**
	 * Returns the letters and digits of a name in lower case. All spellings of a name
	 * share this form.
	 */
	public static String toUniformName(Object name) {
		return name.toString().toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
	}

}
