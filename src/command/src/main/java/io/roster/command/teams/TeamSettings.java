package io.roster.command.teams;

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

	private String applicationProperties() {
		return """
				# Each application of the team
				spring.cloud.zookeeper.connect-string=%s
				roster.zookeeper.username=%s
				roster.zookeeper.password=%s
				""".formatted(field("connectString"), field("clientUsername"), field("clientPassword"))
				+ ifTls(TLS_PROPERTIES);
	}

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

	private String secretName() {
		return field("name") + "-ensemble";
	}

	private String ifTls(String text) {
		return this.team.getBoolean("tls") ? text : "";
	}

	private String field(String name) {
		return this.team.getString(name);
	}

}
