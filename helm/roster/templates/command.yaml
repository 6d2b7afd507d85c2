{{- if include "roster.tls" (dict "root" . "atLeast" "offered") }}
{{- $registryUrl := include "roster.url" (dict "root" $ "part" "registry-server" "port" 8760) }}
{{- $locksUrl := include "roster.url" (dict "root" $ "part" "lock-service" "port" 8770) }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "roster.secretName" (dict "root" $ "suffix" "command") }}
  labels: {{- include "roster.labels" (dict "root" $ "part" "command") | nindent 4 }}
data:
  roster: |
    #!/bin/sh
    # Starts the command of the image with the addresses and the issuers of this release.
    export ROSTER_CACERT="${ROSTER_CACERT:-/https/ca.crt}"
    # The own pod first: without a quorum, no pod is behind the Service.
    export ROSTER_URL="${ROSTER_URL:-https://localhost:{{ include "roster.httpsPort" 8760 }},{{ $registryUrl }}}"
    export ROSTER_LOCKS_URL="${ROSTER_LOCKS_URL:-{{ $locksUrl }}}"
    exec /usr/local/bin/roster "$@"
{{- end }}
