package io.roster.benchmark;

import java.nio.file.Path;
import java.util.List;

/**
 * The free nginx, with one worker that knows all requests. It has no sticky cookie and no
 * slow start. It counts an answer of 5xx against an instance only if it may repeat the
 * request.
 */
final class NginxContender extends ProxyContender {

	NginxContender(boolean repeats, Path folder) {
		super("nginx", repeats, folder);
	}

	@Override
	public boolean appliesTo(SickRow row) {
		return row != SickRow.DEAD_BY_COOKIE && row != SickRow.DEAD_PREFERRED;
	}

	@Override
	List<String> command(Path configuration) {
		return List.of(this.program, "-e", "stderr", "-p", configuration.getParent() + "/", "-c",
				configuration.toString());
	}

	@Override
	String configuration(List<SickService> services) {
		StringBuilder upstreams = new StringBuilder();
		StringBuilder locations = new StringBuilder();
		for (SickService service : services) {
			upstreams.append(upstream(service));
			locations.append("location = /%1$s { proxy_pass http://%1$s; }\n".formatted(service.name()));
		}
		return """
				daemon off;
				pid nginx.pid;
				error_log stderr crit;
				events { worker_connections 2000; }
				http {
				  access_log off;
				  client_body_temp_path temp;
				  proxy_temp_path temp;
				  fastcgi_temp_path temp;
				  uwsgi_temp_path temp;
				  scgi_temp_path temp;
				  map $http_upgrade $upgrade { websocket websocket; default ""; }
				  map $http_upgrade $connection_header { websocket upgrade; default ""; }
				  proxy_http_version 1.1;
				  proxy_set_header Upgrade $upgrade;
				  proxy_set_header Connection $connection_header;
				  proxy_connect_timeout %sms;
				  proxy_next_upstream error timeout%s;
				  %s
				  server {
				    listen 127.0.0.1:%s;
				    %s
				  }
				}
				""".formatted(CONNECT_TIMEOUT.toMillis(), this.repeats ? " http_500 http_502 http_503 http_504" : "",
				upstreams, this.port, locations);
	}

	private static String upstream(SickService service) {
		// With least_conn, an idle instance gets the next request, whatever its weight
		// is.
		StringBuilder text = new StringBuilder(service.row().weighted() ? "" : "least_conn;\n");
		for (int i = 0; i < SickService.INSTANCES; i++) {
			text.append("server 127.0.0.1:%s weight=%s max_fails=%s fail_timeout=%ss;\n".formatted(service.port(i),
					service.weight(i), FAILURES, EJECTION.toSeconds()));
		}
		return "upstream " + service.name() + " {\n" + text + "keepalive 64;\n}\n";
	}

	@Override
	public void addStartingInstance(SickService service) {
		// It is in the list already: nginx treats a new instance like an old one.
	}

}
