package io.roster.http.config;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.util.List;

import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.Resource;

/**
 * Loads YAML as Spring Boot does, but names a file that cannot be decoded. A failure
 * analyzer alone cannot do this, because the parser's exception does not identify the
 * file.
 */
@Order(PropertiesFileLoader.ORDER + 1)
final class YamlFileLoader extends YamlPropertySourceLoader {

	@Override
	public List<PropertySource<?>> load(String name, Resource resource) throws IOException {
		try {
			return super.load(name, resource);
		}
		catch (RuntimeException ex) {
			if (NestedExceptionUtils.getRootCause(ex) instanceof CharacterCodingException) {
				String file = resource.isFile() ? resource.getFile().getAbsolutePath() : resource.getDescription();
				throw new FileEncodingException(file, ex);
			}
			throw ex;
		}
	}

}
