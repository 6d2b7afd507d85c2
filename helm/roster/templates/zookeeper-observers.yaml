{{- if include "roster.hasOwnHostsFile" $ }}
{{- /* A member looks up an observer's name in each of its votes. Running members see a change of this list. */}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "roster.name" (dict "root" $ "part" "observer-hosts") }}
  labels: {{- include "roster.labels" (dict "root" $ "part" "zookeeper") | nindent 4 }}
data:
  hosts: {{ include "roster.observers" $ | replace ":2181" "" | replace "," " " | quote }}
---
{{- end }}
{{- if include "roster.observers" $ }}
{{- if eq (int .Values.zookeeper.members) 1 }}
{{- fail "zookeeper.observers needs zookeeper.members to be 3 or more: a single member takes no observers." }}
{{- end }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "roster.name" (dict "root" $ "part" "observer") }}
  labels: {{- include "roster.labels" (dict "root" $ "part" "observer") | nindent 4 }}
    roster/headless: "true"
spec:
  clusterIP: None
  # Keeps an observer reachable after it has lost the leader, so that it can report its state.
  publishNotReadyAddresses: true
  selector: {{- include "roster.selector" (dict "root" $ "part" "observer") | nindent 4 }}
  ports:
    - name: client
      port: 2181
      targetPort: client
      appProtocol: tcp
    - name: metrics
      port: 7000
      targetPort: metrics
---
{{ include "roster.zookeeperServers" (dict
  "root" $
  "part" "observer"
  "service" "observer"
  "replicas" .Values.zookeeper.observers
  "start" (include "roster.startObserver" $)
  "keep" false) }}
{{- end }}
{{/*
Begins an observer's start script. The observer adds itself to its copy of the members' configuration. The members do
not list observers, so no member restarts when observers are added or removed. An observer's id must be greater than the
members' ids: a member connects back to a server with a smaller id, at the address in the member's own list.

During an election, the members still report the old leader to an observer. By default, the observer would try to reach
that leader for all of initLimit, and the sessions of all its applications would expire. With these settings, it gives
up after one tick, and asks again at least once a second.
*/}}
{{- define "roster.startObserver" -}}
{{- $domain := include "roster.domain" (dict "root" $ "part" "observer") -}}
{{ with include "roster.tlsFiles" . }}{{ . }}
{{ end -}}
id=$((${HOSTNAME##*-} + 101))
{{ include "roster.ownConfig" . }}
{
  echo peerType=observer
  echo connectToLearnerMasterLimit=1
  echo fastleader.maxNotificationInterval=1000
  echo "server.$id=$HOSTNAME.{{ $domain }}:2888:3888:observer{{ include "roster.plainPort" $ }}"
} >>/tmp/zoo.cfg
set -- /tmp/zoo.cfg
export ZOO_MY_ID=$id
{{- end }}
