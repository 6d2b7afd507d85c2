package io.roster.command;

import java.util.regex.Pattern;

import com.grack.nanojson.JsonObject;

/**
 * Formats the settings for a team's servers and applications, ready to be copied.
 *
 * @param team the server's response, which includes the team's credentials
 */
record TeamSettings(JsonObject team) {

	private static final Pattern LOOPBACK = Pattern.compile("(localhost|127\\.[\\d.]+|\\[[0:]+1]):.*");

	private static final String TLS_PROPERTIES = """
			roster.zookeeper.ssl.bundle=zookeeper
			spring.ssl.bundle.pem.zookeeper.truststore.certificate=/etc/roster/ca.crt
			""";

	/**
	 * Returns the instructions for a new team: notes, properties, a Kubernetes Secret and
	 * Helm values.
	 */
	String text() {
		return String.join("\n", notes(), serverProperties(), applicationProperties(), kubernetesSecret(),
				helmValues());
	}

	/**
	 * Returns the instructions and the settings that a team adds in the first step of
	 * replacing its passwords.
	 */
	String newPasswordInstructions() {
		return """
				Old and new passwords are now valid. The team follows 'Replace a ZooKeeper user or password'.
				When no process has an old password, run: roster teams passwords %1$s --finish

				# Step 1: add to registry-server and lock-service of the team
				roster.zookeeper.additional[0].username=%1$s
				roster.zookeeper.additional[0].password=%2$s
				roster.zookeeper.clients[1].username=%3$s
				roster.zookeeper.clients[1].password=%4$s

				# With Helm: add to the Secret of the team
				stringData:
				  additional-username: "%1$s"
				  additional-password: "%2$s"
				  client-additional-username: "%3$s"
				  client-additional-password: "%4$s"
				""".formatted(field("username"), field("password"), field("clientUsername"), field("clientPassword"));
	}

	/**
	 * Returns the reminder that the passwords are shown only once. Adds advice to replace
	 * the address if the connect string begins with a loopback address, and instructions
	 * for certificates if the ensemble uses TLS.
	 */
	private String notes() {
		String notes = "Keep the passwords: they are shown only now.\n";
		if (LOOPBACK.matcher(field("connectString")).matches()) {
			notes += "On other machines, replace the loopback address with the addresses of the ZooKeeper servers.\n";
		}
		return notes + ifTls("""
				Give the team the ca.crt of the ensemble: as a file, or in the Secret %s-tls.
				If the ensemble requires client certificates, also set the keystore of the SSL bundle.
				With Helm, these are tls.mode=mutual, tls.existingSecrets.services and tls.existingSecrets.applications.
				""".formatted(secretName()));
	}

	/**
	 * Returns the properties for the team's registry-server and lock-service: the connect
	 * string, the credentials of both ZooKeeper users, and any TLS settings.
	 */
	private String serverProperties() {
		return """
				# registry-server and lock-service of the team
				spring.cloud.zookeeper.connect-string=%s
				roster.zookeeper.username=%s
				roster.zookeeper.password=%s
				roster.zookeeper.clients[0].username=%s
				roster.zookeeper.clients[0].password=%s
				""".formatted(field("connectString"), field("username"), field("password"), field("clientUsername"),
				field("clientPassword")) + ifTls(TLS_PROPERTIES);
	}

	/**
	 * Returns the properties for the team's applications: the connect string, the client
	 * credentials, and any TLS settings.
	 */
	private String applicationProperties() {
		return """
				# Each application of the team
				spring.cloud.zookeeper.connect-string=%s
				roster.zookeeper.username=%s
				roster.zookeeper.password=%s
				""".formatted(field("connectString"), field("clientUsername"), field("clientPassword"))
				+ ifTls(TLS_PROPERTIES);
	}

	/**
	 * Returns the manifest of a Kubernetes Secret with the credentials of the team's
	 * servers and clients.
	 */
	private String kubernetesSecret() {
		return """
				# With Helm: a Secret in the namespace of the team
				apiVersion: v1
				kind: Secret
				metadata:
				  name: %s
				stringData:
				  username: "%s"
				  password: "%s"
				  client-username: "%s"
				  client-password: "%s"
				""".formatted(secretName(), field("username"), field("password"), field("clientUsername"),
				field("clientPassword"));
	}

	/**
	 * Returns the Helm values with the connect string, the name of the Secret, and any
	 * TLS settings.
	 */
	private String helmValues() {
		return """
				# With Helm: the values of the release
				externalEnsemble:
				  connectString: "%s"
				ensembleAccess:
				  existingSecret: %s
				""".formatted(field("connectString"), secretName()) + ifTls("""
				tls:
				  mode: required
				  existingSecrets:
				    zookeeper: %s-tls
				""".formatted(secretName()));
	}

	/**
	 * Returns the team's name with the suffix {@code -ensemble}.
	 */
	private String secretName() {
		return field("name") + "-ensemble";
	}

	/**
	 * Returns the text if the ensemble uses TLS, and an empty string otherwise.
	 */
	private String ifTls(String text) {
		return this.team.getBoolean("tls") ? text : "";
	}

	/**
	 * Returns a string field of the server's response, without any escaping.
	 */
	private String field(String name) {
		return this.team.getString(name);
	}

}
