{{- if include "roster.observers" $ }}
{{- if eq (int .Values.zookeeper.members) 1 }}
{{- fail "zookeeper.observers needs zookeeper.members to be 3 or more: a single member takes no observers." }}
{{- end }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "roster.name" (list $ "observer") }}
  labels: {{- include "roster.labels" (list $ "observer") | nindent 4 }}
    roster/headless: "true"
spec:
  clusterIP: None
  # An observer that has lost the leader can say so.
  publishNotReadyAddresses: true
  selector: {{- include "roster.selector" (list $ "observer") | nindent 4 }}
  ports:
    - name: client
      port: 2181
      targetPort: client
      appProtocol: tcp
    - name: metrics
      port: 7000
      targetPort: metrics
---
{{ include "roster.zookeeperServers" (dict "root" $ "part" "observer" "service" "observer" "replicas" .Values.zookeeper.observers "start" (include "roster.startObserver" $) "keep" false) }}
{{- end }}
{{/*
An observer adds itself to the members' configuration. The members do not list it, so none of them restarts when observers come and go.
Its id must be greater than theirs: a member calls back who has a smaller one, at the address in its own list.

While members elect, they still name the old leader to an observer. It then tries to reach this one for initLimit, 20 s, and the sessions
of all its applications expire. So it gives up after one tick, and asks again at least once a second.
*/}}
{{- define "roster.startObserver" -}}
{{ with include "roster.tlsFiles" . }}{{ . }}
{{ end -}}
id=$((${HOSTNAME##*-} + 101))
{{ include "roster.ownConfig" . }}
{
  echo peerType=observer
  echo connectToLearnerMasterLimit=1
  echo fastleader.maxNotificationInterval=1000
  echo "server.$id=$HOSTNAME.{{ include "roster.domain" (list $ "observer") }}:2888:3888:observer{{ include "roster.plainPort" $ }}"
} >>/tmp/zoo.cfg
ZOO_MY_ID=$id exec /docker-entrypoint.sh zkServer.sh start-foreground /tmp/zoo.cfg
{{- end }}
