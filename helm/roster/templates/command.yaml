{{- if include "roster.tls" (list . "offered") }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "roster.secretName" (list $ "command") }}
  labels: {{- include "roster.labels" (list $ "command") | nindent 4 }}
data:
  roster: |
    #!/bin/sh
    # Starts the command of the image with the addresses and the issuers of this release. Java trusts a key store, and no PEM file.
    set -e
    store=/tmp/issuers-$(cksum </https/ca.crt | cut -d ' ' -f 1).jks
    if [ ! -f "$store" ]; then
      folder=$(mktemp -d)
      # keytool reads one certificate of a file. There are two while an issuer is replaced.
      awk -v to="$folder/issuer" '/BEGIN CERT/ { n++ } /BEGIN CERT/,/END CERT/ { print >(to n) }' /https/ca.crt
      for issuer in "$folder"/issuer*; do
        said=$(keytool -importcert -noprompt -alias "${issuer##*/}" -file "$issuer" \
          -keystore "$folder/store" -storetype JKS -storepass no-secret </dev/null 2>&1) || { echo "roster: ca.crt: $said" >&2; exit 1; }
      done
      mv "$folder/store" "$store"
      rm -r "$folder"
    fi
    export JAVA_TOOL_OPTIONS="$JAVA_TOOL_OPTIONS -Djavax.net.ssl.trustStore=$store"
    # The own pod first: without a quorum, no pod is behind the Service.
    export ROSTER_URL="${ROSTER_URL:-https://localhost:{{ include "roster.httpsPort" 8760 }},{{ include "roster.url" (list $ "registry-server" 8760) }}}"
    export ROSTER_LOCKS_URL="${ROSTER_LOCKS_URL:-{{ include "roster.url" (list $ "lock-service" 8770) }}}"
    exec /usr/local/bin/roster "$@"
{{- end }}
