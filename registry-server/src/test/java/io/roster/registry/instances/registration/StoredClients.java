package io.roster.registry.instances.registration;

import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * Reads client data from the JSON of a record, in which {@code '} stands for {@code "}.
 */
public final class StoredClients {

	private StoredClients() {
	}

	public static ClientData checked(String probe, String output, int reports) {
		return client("""
				'status':'OUT_OF_SERVICE','fields':{},'checks':[{'id':'c','name':'c','state':'CRITICAL',
				'output':'%s','reports':%d,'ttlMs':0,'removalMs':1,'probe':%s}]""".formatted(output, reports, probe));
	}

	public static ClientData client(String fields) {
		String json = "{'ttlMs':1,'client':{'metadata':{}," + fields + "}}";
		byte[] data = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
		return Objects.requireNonNull(Objects.requireNonNull(RegistrationRecord.read(data)).client());
	}

}
