{{- if include "roster.tls" (list . "offered") }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "roster.secretName" (list $ "command") }}
  labels: {{- include "roster.labels" (list $ "command") | nindent 4 }}
data:
  roster: |
    #!/bin/sh
    # Starts the command of the image with the addresses and the issuers of this release.
    export ROSTER_CACERT="${ROSTER_CACERT:-/https/ca.crt}"
    # The own pod first: without a quorum, no pod is behind the Service.
    export ROSTER_URL="${ROSTER_URL:-https://localhost:{{ include "roster.httpsPort" 8760 }},{{ include "roster.url" (list $ "registry-server" 8760) }}}"
    export ROSTER_LOCKS_URL="${ROSTER_LOCKS_URL:-{{ include "roster.url" (list $ "lock-service" 8770) }}}"
    exec /usr/local/bin/roster "$@"
{{- end }}
