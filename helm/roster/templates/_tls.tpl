{{/*
How connections to the ZooKeeper servers, and among them, are encrypted. Each port stays the same.
- offered: with or without TLS; nobody uses it yet
- preferred: with or without TLS; Roster's own pods and the ZooKeeper servers use it
- required: only with TLS
*/}}
{{- define "roster.tlsMode" -}}
{{ (.Values.ensembleTls | default dict).mode | default "" | replace "none" "" }}
{{- end }}

{{- define "roster.tlsSecret" -}}
{{ .Values.ensembleTls.existingSecret | default (include "roster.secretName" (list . "zookeeper-tls")) }}
{{- end }}

{{/* What zoo.cfg says about it, of a member and of an observer. */}}
{{- define "roster.tlsConfig" -}}
{{- $mode := include "roster.tlsMode" . -}}
{{- if $mode -}}
serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
sslQuorum={{ ne $mode "offered" }}
portUnification={{ ne $mode "required" }}
client.portUnification={{ ne $mode "required" }}
{{- range $who := list "ssl" "ssl.quorum" }}
{{ $who }}.keyStore.type=PEM
{{ $who }}.keyStore.location=/tmp/tls.pem
{{ $who }}.trustStore.type=PEM
{{ $who }}.trustStore.location=/tmp/ca.crt
{{- end }}
client.certReload=true
sslQuorumReloadCertFiles=true
ssl.clientAuth=none
# Otherwise, the leader waits for a member that has died, and forgets the others meanwhile.
leader.closeSocketAsync=true
learner.closeSocketAsync=true
# With it, no member would check the name in the certificate of another one.
fips-mode=false
# A member is known by its address when it connects, and certificates have names.
ssl.quorum.clientHostnameVerification=false
{{- if eq $mode "required" }}
# Without TLS only for the pod itself: its probe, and commands of operators.
clientPort=2181
clientPortAddress=127.0.0.1
secureClientPort=2181
{{- end }}
{{- end -}}
{{- end }}

{{/* The end of a server's line in zoo.cfg: it would open a port without TLS. */}}
{{- define "roster.plainPort" -}}
{{ if ne (include "roster.tlsMode" .) "required" }};2181{{ end }}
{{- end }}

{{/*
Makes the files that ZooKeeper reads, and makes them again when Kubernetes has renewed the Secret: the key in PKCS #8 with the certificate,
and the trusted certificates. Helm and cert-manager write RSA keys in PKCS #1 by default, which is the last part of PKCS #8.
*/}}
{{- define "roster.tlsFiles" -}}
{{- if include "roster.tlsMode" . -}}
umask 077
length() { printf '\\x%02x\\x%02x' $(($1 / 256)) $(($1 % 256)); }
key() {
  if grep -q 'BEGIN PRIVATE KEY' /tls/tls.key; then
    cat /tls/tls.key
  elif grep -q 'BEGIN RSA PRIVATE KEY' /tls/tls.key; then
    sed '/-----/d' /tls/tls.key | base64 -d >/tmp/tls.der
    size=$(stat -c %s /tmp/tls.der)
    echo '-----BEGIN PRIVATE KEY-----'
    { printf "\x30\x82$(length $((size + 22)))\x02\x01\x00\x30\x0d\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x01\x01\x05\x00\x04\x82$(length $size)"; cat /tmp/tls.der; } | base64
    echo '-----END PRIVATE KEY-----'
  else
    echo "tls.key of the Secret {{ include "roster.tlsSecret" . }} is neither PKCS #8 nor RSA: set privateKey.encoding to PKCS8" >&2
    return 1
  fi
}
certificates() {
  { key && cat /tls/tls.crt; } >/tmp/tls.new || return 1
  cmp -s /tmp/tls.new /tmp/tls.pem || mv /tmp/tls.new /tmp/tls.pem
  cmp -s /tls/ca.crt /tmp/ca.crt || { cp /tls/ca.crt /tmp/ca.new && mv /tmp/ca.new /tmp/ca.crt; }
}
certificates || exit 1
while sleep 60; do certificates; done &
{{- end -}}
{{- end }}

{{/*
Refuses to leave out a step: members with the old and the new configuration would not understand each other. The configuration says which
step was the last one.
*/}}
{{- define "roster.checkTls" -}}
{{- $known := (lookup "v1" "ConfigMap" .Release.Namespace (include "roster.name" (list . "zookeeper"))).data | default dict -}}
{{- $before := index $known "zoo.cfg" | default "" -}}
{{- if $before -}}
{{- $steps := dict "" 0 "offered" 1 "preferred" 2 "required" 3 -}}
{{- $last := 0 -}}
{{- if contains "client.portUnification=false" $before -}}
{{- $last = 3 -}}
{{- else if contains "sslQuorum=true" $before -}}
{{- $last = 2 -}}
{{- else if contains "sslQuorum=false" $before -}}
{{- $last = 1 -}}
{{- end -}}
{{- if gt (sub (max $last (get $steps (include "roster.tlsMode" .))) (min $last (get $steps (include "roster.tlsMode" .)))) 1 -}}
{{- fail (printf "ensembleTls.mode cannot change from %q to %q at once: the members would lose each other. Go by one step: none, offered, preferred, required. Wait for the end of each upgrade." (index (list "none" "offered" "preferred" "required") $last) (include "roster.tlsMode" . | default "none")) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* The configuration of a server that needs more than all have. */}}
{{- define "roster.ownConfig" -}}
cp /conf/zoo.cfg /tmp/zoo.cfg
{{- if eq (include "roster.tlsMode" .) "required" }}
echo "secureClientPortAddress=$POD_IP" >>/tmp/zoo.cfg
{{- end }}
{{- end }}

{{/* Whether Roster's own pods connect to ZooKeeper by TLS: not before each member accepts it. */}}
{{- define "roster.tlsClients" -}}
{{- $mode := include "roster.tlsMode" . -}}
{{- if or (eq $mode "preferred") (eq $mode "required") }}true{{ end -}}
{{- end }}

{{/* The same for an application of Spring Boot. */}}
{{- define "roster.tlsEnvironment" -}}
{{- if include "roster.tlsClients" . }}
- name: ROSTER_ZOOKEEPER_SSL_BUNDLE
  value: ensemble
- name: SPRING_SSL_BUNDLE_PEM_ENSEMBLE_TRUSTSTORE_CERTIFICATE
  value: /tls/ca.crt
- name: SPRING_SSL_BUNDLE_PEM_ENSEMBLE_RELOADONUPDATE
  value: "true"
{{- end }}
{{- end }}

{{- define "roster.tlsMount" -}}
- name: tls
  mountPath: /tls
  readOnly: true
{{- end }}

{{/* Only ZooKeeper servers need the key, of (list $ "ca.crt"). */}}
{{- define "roster.tlsVolume" -}}
- name: tls
  secret:
    secretName: {{ include "roster.tlsSecret" (index . 0) }}
    items:
      {{- range rest . }}
      - key: {{ . }}
        path: {{ . }}
      {{- end }}
{{- end }}

{{/* The names of a Service, separated by spaces, of (list $ "zookeeper"). */}}
{{- define "roster.hostNames" -}}
{{- $name := include "roster.name" . -}}
{{- $namespace := (index . 0).Release.Namespace -}}
{{ $name }} {{ $name }}.{{ $namespace }} {{ $name }}.{{ $namespace }}.svc {{ include "roster.domain" . }}
{{- end }}

{{/* A Secret with a certificate and its issuer, made once, of (dict "root" $ "name" "…" "issuer" "…" "hosts" (list …) "addresses" (list …)). */}}
{{- define "roster.certificates" -}}
{{- $name := .name -}}
{{- $known := dict -}}
{{- with .root -}}
{{- $known = (lookup "v1" "Secret" .Release.Namespace $name).data | default dict -}}
{{- end -}}
{{- if not $known -}}
{{- $issuer := genCA (printf "%s in %s, %s" .issuer .root.Release.Namespace (now | date "2006-01-02 15:04")) 3650 -}}
{{- $certificate := genSignedCert (first .hosts) (.addresses | default list) (concat .hosts) 3650 $issuer -}}
{{- $known = dict "ca.crt" ($issuer.Cert | b64enc) "tls.crt" ($certificate.Cert | b64enc) "tls.key" ($certificate.Key | b64enc) -}}
{{- end -}}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "roster.labels" (list .root "tls") | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
type: kubernetes.io/tls
data:
  {{- range $key, $value := $known }}
  {{ $key }}: {{ $value }}
  {{- end }}
{{- end }}
