{{- if not .Values.externalEnsemble.connectString }}
{{- $labels := include "roster.labels" (dict "root" $ "part" "zookeeper") }}
{{- $selector := include "roster.selector" (dict "root" $ "part" "zookeeper") }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "roster.name" (dict "root" $ "part" "zookeeper-headless") }}
  labels: {{- $labels | nindent 4 }}
    roster/headless: "true"
spec:
  clusterIP: None
  # The members must find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: {{- $selector | nindent 4 }}
  ports:
    - name: client
      port: 2181
      targetPort: client
      appProtocol: tcp
    - name: quorum
      port: 2888
      targetPort: quorum
      appProtocol: tcp
    - name: election
      port: 3888
      targetPort: election
      appProtocol: tcp
    - name: metrics
      port: 7000
      targetPort: metrics
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "roster.name" (dict "root" $ "part" "zookeeper") }}
  labels: {{- $labels | nindent 4 }}
spec:
  selector: {{- $selector | nindent 4 }}
  ports:
    - name: client
      port: 2181
      targetPort: client
      appProtocol: tcp
{{- end }}
