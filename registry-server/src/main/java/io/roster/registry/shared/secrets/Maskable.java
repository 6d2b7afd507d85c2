package io.roster.registry.shared.secrets;

/**
 * The body of an answer, or the data of an event, that can contain a secret.
 */
public interface Maskable {

	/** Returns this object as the caller may see it. */
	Maskable maskedFor(SecretAccess access);

}
