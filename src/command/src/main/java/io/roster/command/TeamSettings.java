package io.roster.command;

import java.util.regex.Pattern;

import com.grack.nanojson.JsonObject;

/**
 * What the processes of a new team need, ready to be copied.
 *
 * @param team the answer of the server
 */
record TeamSettings(JsonObject team) {

	private static final Pattern LOOPBACK = Pattern.compile("(localhost|127\\.[\\d.]+|\\[[0:]+1]):.*");

	private static final String TLS_PROPERTIES = """
			roster.zookeeper.ssl.bundle=zookeeper
			spring.ssl.bundle.pem.zookeeper.truststore.certificate=/etc/roster/ca.crt
			""";

	String text() {
		return String.join("\n", notes(), ofServers(), ofApplications(), secret(), values());
	}

	private String notes() {
		String notes = "Keep the passwords: they are shown only now.\n";
		if (LOOPBACK.matcher(field("connectString")).matches()) {
			notes += "On other machines, replace the loopback address with the addresses of the ZooKeeper servers.\n";
		}
		return notes + withTls("""
				Give the team the ca.crt of the ensemble: as a file, or in the Secret %s-tls.
				If the ensemble requires client certificates, also set the keystore of the SSL bundle.
				With Helm, these are tls.mode=mutual, tls.existingSecrets.services and tls.existingSecrets.applications.
				""".formatted(secretName()));
	}

	private String ofServers() {
		return """
				# registry-server and lock-service of the team
				spring.cloud.zookeeper.connect-string=%s
				roster.zookeeper.username=%s
				roster.zookeeper.password=%s
				roster.zookeeper.clients[0].username=%s
				roster.zookeeper.clients[0].password=%s
				""".formatted(field("connectString"), field("username"), field("password"), field("clientUsername"),
				field("clientPassword")) + withTls(TLS_PROPERTIES);
	}

	private String ofApplications() {
		return """
				# Each application of the team
				spring.cloud.zookeeper.connect-string=%s
				roster.zookeeper.username=%s
				roster.zookeeper.password=%s
				""".formatted(field("connectString"), field("clientUsername"), field("clientPassword"))
				+ withTls(TLS_PROPERTIES);
	}

	private String secret() {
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

	private String values() {
		return """
				# With Helm: the values of the release
				externalEnsemble:
				  connectString: "%s"
				ensembleAccess:
				  existingSecret: %s
				""".formatted(field("connectString"), secretName()) + withTls("""
				tls:
				  mode: required
				  existingSecrets:
				    zookeeper: %s-tls
				""".formatted(secretName()));
	}

	private String secretName() {
		return field("name") + "-ensemble";
	}

	private String withTls(String text) {
		return this.team.getBoolean("tls") ? text : "";
	}

	private String field(String name) {
		return this.team.getString(name);
	}

}
