package io.roster.http.config;

import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.core.annotation.Order;

/**
 * Keeps Spring Boot's loader of properties ahead of {@link YamlFileLoader}. This order
 * makes {@code application.properties} override {@code application.yml}.
 */
@Order(PropertiesFileLoader.ORDER)
final class PropertiesFileLoader extends PropertiesPropertySourceLoader {

	static final int ORDER = 0;

}
