package com.example.rental;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** A resource that only the application's class loader has. */
final class Receipt {

	private Receipt() {
	}

	/**
	 * Reads the resource through the context class loader, as {@code ServiceLoader} does.
	 * @return the text, or the reason why it is missing
	 */
	static String read() {
		Thread thread = Thread.currentThread();
		ClassLoader loader = thread.getContextClassLoader();
		if (loader == null) {
			return "no class loader on " + thread.getName();
		}
		try (InputStream text = loader.getResourceAsStream("receipt.txt")) {
			if (text == null) {
				return "not found on " + thread.getName();
			}
			return new String(text.readAllBytes(), StandardCharsets.UTF_8).strip();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
