{{/* The value tls.mode. It is missing in an upgrade with the values of an older chart. */}}
{{- define "roster.tlsMode" -}}
{{ (.Values.tls | default dict).mode | default "none" }}
{{- end }}

{{- define "roster.tlsModes" -}}
none offered preferred required mutual
{{- end }}

{{/* Whether tls.mode is this step or a later one, of (list $ "preferred"): then the step is among the modes up to tls.mode. */}}
{{- define "roster.tls" -}}
{{- $modes := include "roster.tlsModes" . -}}
{{- if contains (index . 1) (regexFind (printf ".*%s" (include "roster.tlsMode" (index . 0))) $modes) }}true{{ end -}}
{{- end }}

{{/* The same for the connections to ZooKeeper: an external ensemble may have no TLS. */}}
{{- define "roster.ensembleTls" -}}
{{- $external := (index . 0).Values.externalEnsemble -}}
{{- if not (and $external.connectString (eq (toString $external.tls) "false")) }}{{ include "roster.tls" . }}{{ end -}}
{{- end }}

{{/* The user's Secret with a certificate, of (list $ "zookeeper"); nothing if there is none. */}}
{{- define "roster.existingTlsSecret" -}}
{{ get (((index . 0).Values.tls | default dict).existingSecrets | default dict) (index . 1) }}
{{- end }}

{{/*
The Secret with a certificate, of (list $ "zookeeper"). The chart makes the certificates of clients only together with that of the servers.
So there may be none for "services" and "applications".
*/}}
{{- define "roster.tlsSecret" -}}
{{- $root := index . 0 -}}
{{- $kind := index . 1 -}}
{{- if include "roster.existingTlsSecret" . -}}
{{ include "roster.existingTlsSecret" . }}
{{- else if or (eq $kind "http") (not (or $root.Values.externalEnsemble.connectString (include "roster.existingTlsSecret" (list $root "zookeeper")))) -}}
{{ include "roster.secretName" (list $root (printf "%s-tls" $kind)) }}
{{- end -}}
{{- end }}

{{/* What zoo.cfg says about it, of a member and of an observer. */}}
{{- define "roster.tlsConfig" -}}
{{- $required := include "roster.tls" (list . "required") -}}
{{- $mutual := include "roster.tls" (list . "mutual") -}}
{{- if include "roster.tls" (list . "offered") -}}
serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
sslQuorum={{ ne (include "roster.tlsMode" .) "offered" }}
portUnification={{ not $required }}
client.portUnification={{ not $required }}
{{- range $who := list "ssl" "ssl.quorum" }}
{{ $who }}.keyStore.type=PEM
{{ $who }}.keyStore.location=/tmp/tls.pem
{{ $who }}.trustStore.type=PEM
{{- end }}
ssl.trustStore.location=/tmp/{{ if $mutual }}clients{{ else }}ca{{ end }}.crt
ssl.quorum.trustStore.location=/tmp/ca.crt
client.certReload=true
sslQuorumReloadCertFiles=true
ssl.clientAuth={{ if $mutual }}need{{ else }}none{{ end }}
# Otherwise, the leader waits for a member that has died, and forgets the others meanwhile.
leader.closeSocketAsync=true
learner.closeSocketAsync=true
# With it, no member would check the name in the certificate of another one.
fips-mode=false
# A member is known by its address when it connects, and certificates have names.
ssl.quorum.clientHostnameVerification=false
{{- if $required }}
# Without TLS only for the pod itself: its probe, and commands of operators.
clientPort=2181
clientPortAddress=127.0.0.1
secureClientPort=2181
{{- end }}
{{- end -}}
{{- end }}

{{/* The end of a server's line in zoo.cfg: it would open a port without TLS. */}}
{{- define "roster.plainPort" -}}
{{ if not (include "roster.tls" (list . "required")) }};2181{{ end }}
{{- end }}

{{/*
The shell function "key", of the name of a Secret: prints the key in PKCS #8, as ZooKeeper reads it. Helm and cert-manager write RSA keys in
PKCS #1 by default, which is the last part of PKCS #8.
*/}}
{{- define "roster.tlsKey" -}}
umask 077
length() { printf '\\x%02x\\x%02x' $(($1 / 256)) $(($1 % 256)); }
key() {
  if grep -qE '^M(C4|Ec)CAQAwBQYDK2V' /tls/tls.key; then
    echo "tls.key of the Secret {{ . }} is an Ed25519 or Ed448 key, which ZooKeeper cannot read: set privateKey.algorithm to RSA or ECDSA" >&2
    return 1
  elif grep -q 'BEGIN PRIVATE KEY' /tls/tls.key; then
    cat /tls/tls.key
  elif grep -q 'BEGIN RSA PRIVATE KEY' /tls/tls.key; then
    sed '/-----/d' /tls/tls.key | base64 -d >/tmp/tls.der
    size=$(stat -c %s /tmp/tls.der)
    echo '-----BEGIN PRIVATE KEY-----'
    { printf "\x30\x82$(length $((size + 22)))\x02\x01\x00\x30\x0d\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x01\x01\x05\x00\x04\x82$(length $size)"; cat /tmp/tls.der; } | base64
    echo '-----END PRIVATE KEY-----'
  else
    echo "tls.key of the Secret {{ . }} is neither PKCS #8 nor RSA: set privateKey.encoding to PKCS8" >&2
    return 1
  fi
}
{{- end }}

{{/* Makes the files that a ZooKeeper server reads, and makes them again when Kubernetes has renewed a Secret. */}}
{{- define "roster.tlsFiles" -}}
{{- if include "roster.tls" (list . "offered") -}}
{{- $secret := include "roster.tlsSecret" (list . "zookeeper") -}}
{{ include "roster.tlsKey" $secret }}
replace() { cmp -s /tmp/new "$1" || mv /tmp/new "$1"; }
{{- if include "roster.tls" (list . "mutual") }}
issuers() { tr -d ' \r\n' <"$1" | grep -o 'BEGINCERTIFICATE-----[^-]*'; }
{{- end }}
certificates() {
  {{- if include "roster.tls" (list . "mutual") }}
  for kind in services applications; do
    if grep -qxFf <(issuers /tls/ca.crt) <(issuers /tls/$kind.crt); then
      echo "ca.crt of tls.existingSecrets.$kind has an issuer of the Secret {{ $secret }}: a client could join as a member. Use another issuer." >&2
      return 1
    fi
  done
  { cat /tls/services.crt && echo && cat /tls/applications.crt; } >/tmp/new && replace /tmp/clients.crt || return 1
  {{- end }}
  { key && cat /tls/tls.crt; } >/tmp/new && replace /tmp/tls.pem || return 1
  cat /tls/ca.crt >/tmp/new && replace /tmp/ca.crt
}
certificates || exit 1
while sleep 60; do certificates; done &
{{- end -}}
{{- end }}

{{/*
Refuses to leave out a step: members with the old and the new configuration would not understand each other, or would refuse the pods that
have not restarted. The configuration says which step was the last one.
*/}}
{{- define "roster.checkTlsStep" -}}
{{- $known := (lookup "v1" "ConfigMap" .Release.Namespace (include "roster.name" (list . "zookeeper"))).data | default dict -}}
{{- with index $known "zoo.cfg" -}}
{{- $config := . -}}
{{- $last := "none" -}}
{{- $modes := include "roster.tlsModes" $ -}}
{{- range $i, $line := list "sslQuorum=false" "sslQuorum=true" "client.portUnification=false" "ssl.clientAuth=need" -}}
{{- if contains $line $config -}}
{{- $last = index (splitList " " $modes) (add1 $i) -}}
{{- end -}}
{{- end -}}
{{- $mode := include "roster.tlsMode" $ -}}
{{- if not (or (eq $last $mode) (contains (printf "%s %s" $last $mode) $modes) (contains (printf "%s %s" $mode $last) $modes)) -}}
{{- fail (printf "tls.mode cannot change from %q to %q at once: connections would fail. Go by one step: %s. Wait for the end of each upgrade." $last $mode (replace " " ", " $modes)) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/*
With an external ensemble, no configuration says which step was the last one. Refuses to close the only port that callers have, by the ports
of the Service. Other steps may be left out: the ensemble may require TLS already.
*/}}
{{- define "roster.checkOpenPort" -}}
{{- $name := include "roster.name" (list . "lock-service") -}}
{{- $ports := ((lookup "v1" "Service" .Release.Namespace $name).spec | default dict).ports | default list -}}
{{- if eq (len $ports) 1 -}}
{{- $port := first $ports -}}
{{- if not (has $port.name (include "roster.servicePorts" . | splitList " ")) -}}
{{- fail (printf "tls.mode cannot change to %q at once: it closes the port %v, the only one that callers of %s have. First upgrade to \"preferred\", and let all callers change their port." (include "roster.tlsMode" .) $port.port $name) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* Refuses Secrets that are missing, and one Secret for two purposes: the pods of one could pass as those of the other. */}}
{{- define "roster.checkTlsSecrets" -}}
{{- $external := .Values.externalEnsemble.connectString -}}
{{- if not (include "roster.ensembleTls" (list . "offered")) -}}
{{- if include "roster.tls" (list . "mutual") }}{{ fail "tls.mode \"mutual\" is about ZooKeeper, and externalEnsemble.tls is false. Use \"required\"." }}{{ end -}}
{{- else if and $external (not (include "roster.existingTlsSecret" (list . "zookeeper"))) -}}
{{- fail "tls.existingSecrets.zookeeper must name the Secret that has the ca.crt of your ensemble. If the ensemble has no TLS, set externalEnsemble.tls to false." -}}
{{- end -}}
{{- $seen := dict -}}
{{- range $kind := concat (empty $external | ternary (list "zookeeper") list) (list "http" "services" "applications") -}}
{{- $name := include "roster.tlsSecret" (list $ $kind) -}}
{{- if and (not $name) (include "roster.tls" (list $ "mutual")) -}}
{{- fail (printf "tls.existingSecrets.%s must name a Secret: tls.mode is \"mutual\", and the chart makes no certificates of clients if tls.existingSecrets.zookeeper is set." $kind) -}}
{{- else if and $name (hasKey $seen $name) -}}
{{- fail (printf "tls.existingSecrets.%s and tls.existingSecrets.%s are both the Secret %s. Give each a certificate of its own." (get $seen $name) $kind $name) -}}
{{- end -}}
{{- $_ := set $seen $name $kind -}}
{{- end -}}
{{- end }}

{{/* The configuration of a server that needs more than all have. */}}
{{- define "roster.ownConfig" -}}
cp /conf/zoo.cfg /tmp/zoo.cfg
{{- if include "roster.tls" (list . "required") }}
echo "secureClientPortAddress=$POD_IP" >>/tmp/zoo.cfg
{{- end }}
{{- end }}

{{/*
How an application of Spring Boot connects to ZooKeeper, of (list $ "services") or (list $ "applications"). It has its certificate before the
members ask for one.
*/}}
{{- define "roster.tlsEnvironment" -}}
{{- if include "roster.ensembleTls" (list (index . 0) "preferred") }}
- name: ROSTER_ZOOKEEPER_SSL_BUNDLE
  value: ensemble
- name: SPRING_SSL_BUNDLE_PEM_ENSEMBLE_TRUSTSTORE_CERTIFICATE
  value: /tls/ca.crt
- name: SPRING_SSL_BUNDLE_PEM_ENSEMBLE_RELOADONUPDATE
  value: "true"
{{- if include "roster.tlsSecret" . }}
- name: SPRING_SSL_BUNDLE_PEM_ENSEMBLE_KEYSTORE_CERTIFICATE
  value: /tls/tls.crt
- name: SPRING_SSL_BUNDLE_PEM_ENSEMBLE_KEYSTORE_PRIVATEKEY
  value: /tls/tls.key
{{- end }}
{{- end }}
{{- end }}

{{- define "roster.tlsMount" -}}
- name: tls
  mountPath: /tls
  readOnly: true
{{- end }}

{{/*
The issuers that a pod trusts, and its own certificate and key, of (list $ "zookeeper"), (list $ "services") or (list $ "applications").
No pod gets the key of another kind.
*/}}
{{- define "roster.tlsVolume" -}}
{{- $root := index . 0 -}}
{{- $server := eq (index . 1) "zookeeper" -}}
- name: tls
  projected:
    sources:
      - secret:
          name: {{ include "roster.tlsSecret" (list $root "zookeeper") }}
          items:
            - {key: ca.crt, path: ca.crt}
      {{- with include "roster.tlsSecret" . }}
      - secret:
          name: {{ . }}
          items:
            - {key: tls.crt, path: tls.crt}
            - {key: tls.key, path: tls.key}
      {{- end }}
      {{- if and $server (include "roster.tls" (list $root "mutual")) }}
      {{- range list "services" "applications" }}
      - secret:
          name: {{ include "roster.tlsSecret" (list $root .) }}
          items:
            - {key: ca.crt, path: {{ . }}.crt}
      {{- end }}
      {{- end }}
{{- end }}
