{{- define "roster.testQuorum" -}}
{{- if include "roster.tls" (dict "root" $ "atLeast" "required") -}}
{{ include "roster.http" $ }}
# The members answer only by TLS, which registry-server can.
# The exit code also tells of the applications.
ask status
[[ $answer == *'members answer'* && $answer != *'! ZooKeeper'* ]] || fail "not every member serves"
echo "$answer"
{{- else -}}
{{- $members := list -}}
{{- range $i := until (int .Values.zookeeper.members) -}}
{{- $members = append $members (include "roster.member" (dict "root" $ "ordinal" $i)) -}}
{{- end -}}
{{- $observers := include "roster.observers" $ | replace ":2181" "" | replace "," " " -}}
{{- $service := include "roster.name" (dict "root" $ "part" "zookeeper") -}}
# Every member and every observer serves, and exactly one leads (or stands alone).
leaders=0
for host in {{ join " " $members }} {{ $observers }} {{ $service }}; do
  mode=$(exec 3<>"/dev/tcp/$host/2181" && printf srvr >&3 && grep ^Mode: <&3) || { echo "$host is not part of a quorum"; exit 1; }
  echo "$host $mode"
  [[ $host == *.* && $mode =~ leader|standalone ]] && leaders=$((leaders + 1))
done
[[ $leaders == 1 ]] || { echo "$leaders members lead"; exit 1; }
{{- end }}
{{- end }}
{{- define "roster.testQuorumEnvironment" -}}
{{- if include "roster.tls" (dict "root" $ "atLeast" "required") }}
{{ include "roster.secretVariable" (dict "name" "API_KEY" "secret" (include "roster.accessSecret" $) "key" "client") }}
{{- end }}
{{- end }}
{{- if not .Values.externalEnsemble.connectString }}
{{- include "roster.test" (dict
  "root" $
  "name" "test-quorum"
  "image" (include "roster.zookeeperImage" $)
  "environment" (include "roster.testQuorumEnvironment" $)
  "script" (include "roster.testQuorum" $)) }}
{{- end }}
