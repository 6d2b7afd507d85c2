{{- define "roster.tlsModes" -}}
none offered preferred required mutual
{{- end }}

{{/* Returns "true" if tls.mode is the given mode or a later one. Arguments: root, atLeast (a mode). */}}
{{- define "roster.tls" -}}
{{- $modes := include "roster.tlsModes" . -}}
{{- $reachedModes := regexFind (printf ".*%s" .root.Values.tls.mode) $modes -}}
{{- if contains .atLeast $reachedModes }}true{{ end -}}
{{- end }}

{{/* Like roster.tls, for connections to ZooKeeper: an external ensemble may have no TLS. Arguments: root, atLeast. */}}
{{- define "roster.ensembleTls" -}}
{{- $external := .root.Values.externalEnsemble -}}
{{- if not (and $external.connectString (eq (toString $external.tls) "false")) }}{{ include "roster.tls" . }}{{ end -}}
{{- end }}

{{/* Returns the name of the user's TLS Secret, if any. Arguments: root, kind (a key of tls.existingSecrets). */}}
{{- define "roster.existingTlsSecret" -}}
{{ get .root.Values.tls.existingSecrets .kind }}
{{- end }}

{{/*
Returns the name of a TLS Secret. The result can be empty for "services" and "applications", because the chart generates
client certificates only if it also generates the certificate of the ZooKeeper servers.
Arguments: root, kind (a key of tls.existingSecrets).
*/}}
{{- define "roster.tlsSecret" -}}
{{- $existing := include "roster.existingTlsSecret" . -}}
{{- $existingForServers := include "roster.existingTlsSecret" (dict "root" .root "kind" "zookeeper") -}}
{{- $generatesForServers := not (or .root.Values.externalEnsemble.connectString $existingForServers) -}}
{{- if $existing -}}
{{ $existing }}
{{- else if or (eq .kind "http") $generatesForServers -}}
{{ include "roster.secretName" (dict "root" .root "suffix" (printf "%s-tls" .kind)) }}
{{- end -}}
{{- end }}

{{/* Renders the TLS settings in zoo.cfg, for members and observers. */}}
{{- define "roster.tlsConfig" -}}
{{- $required := include "roster.tls" (dict "root" . "atLeast" "required") -}}
{{- $mutual := include "roster.tls" (dict "root" . "atLeast" "mutual") -}}
{{- if include "roster.tls" (dict "root" . "atLeast" "offered") -}}
serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
sslQuorum={{ ne .Values.tls.mode "offered" }}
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

{{/* Returns the client port for the end of a server's line in zoo.cfg. It has no TLS, so "required" omits it. */}}
{{- define "roster.plainPort" -}}
{{ if not (include "roster.tls" (dict "root" . "atLeast" "required")) }};2181{{ end }}
{{- end }}

{{/*
Renders the shell function "key", which prints the private key in PKCS #8, the format that ZooKeeper reads. By default,
Helm and cert-manager write RSA keys in PKCS #1. Such a key only lacks the header of PKCS #8.
Takes the name of the Secret.
*/}}
{{- define "roster.tlsKey" -}}
{{- $versionAndAlgorithm := `\x02\x01\x00\x30\x0d\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x01\x01\x05\x00` -}}
{{- $pkcs8Header := printf `\x30\x82$(length $((size + 22)))%s\x04\x82$(length $size)` $versionAndAlgorithm -}}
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
    { printf "{{ $pkcs8Header }}"; cat /tmp/tls.der; } | base64
    echo '-----END PRIVATE KEY-----'
  else
    echo "tls.key of the Secret {{ . }} is neither PKCS #8 nor RSA: set privateKey.encoding to PKCS8" >&2
    return 1
  fi
}
{{- end }}

{{/* Renders a script that writes a ZooKeeper server's TLS files, and rewrites them when a mounted Secret changes. */}}
{{- define "roster.tlsFiles" -}}
{{- if include "roster.tls" (dict "root" . "atLeast" "offered") -}}
{{- $secret := include "roster.tlsSecret" (dict "root" . "kind" "zookeeper") -}}
{{ include "roster.tlsKey" $secret }}
replace() { cmp -s /tmp/new "$1" || mv /tmp/new "$1"; }
{{- if include "roster.tls" (dict "root" . "atLeast" "mutual") }}
issuers() { tr -d ' \r\n' <"$1" | grep -o 'BEGINCERTIFICATE-----[^-]*'; }
{{- end }}
certificates() {
  {{- if include "roster.tls" (dict "root" . "atLeast" "mutual") }}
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
Fails if an upgrade skips a TLS mode. Members with the old and the new configuration could not communicate, or would
reject the pods that have not restarted yet. The previous mode is read from the installed zoo.cfg.
*/}}
{{- define "roster.checkTlsStep" -}}
{{- $name := include "roster.name" (dict "root" . "part" "zookeeper") -}}
{{- $known := (lookup "v1" "ConfigMap" .Release.Namespace $name).data | default dict -}}
{{- with index $known "zoo.cfg" -}}
{{- $config := . -}}
{{- $last := "none" -}}
{{- $modes := include "roster.tlsModes" $ -}}
{{- range $i, $line := list "sslQuorum=false" "sslQuorum=true" "client.portUnification=false" "ssl.clientAuth=need" -}}
{{- if contains $line $config -}}
{{- $last = index (splitList " " $modes) (add1 $i) -}}
{{- end -}}
{{- end -}}
{{- $mode := $.Values.tls.mode -}}
{{- $isStepUp := contains (printf "%s %s" $last $mode) $modes -}}
{{- $isStepDown := contains (printf "%s %s" $mode $last) $modes -}}
{{- if not (or (eq $last $mode) $isStepUp $isStepDown) -}}
{{- fail (cat
  (printf "tls.mode cannot change from %q to %q at once: connections would fail." $last $mode)
  (printf "Go by one step: %s. Wait for the end of each upgrade." (replace " " ", " $modes))) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/*
Fails if an upgrade closes the only port of the installed Service. This check is for an external ensemble, where no
zoo.cfg shows the previous mode. Other modes may be skipped, because the ensemble may already require TLS.
*/}}
{{- define "roster.checkOpenPort" -}}
{{- $name := include "roster.name" (dict "root" . "part" "lock-service") -}}
{{- $ports := ((lookup "v1" "Service" .Release.Namespace $name).spec | default dict).ports | default list -}}
{{- if eq (len $ports) 1 -}}
{{- $port := first $ports -}}
{{- if not (has $port.name (include "roster.servicePorts" . | splitList " ")) -}}
{{- fail (cat
  (printf "tls.mode cannot change to %q at once:" .Values.tls.mode)
  (printf "it closes the port %v, the only one that callers of %s have." $port.port $name)
  "First upgrade to \"preferred\", and let all callers change their port.") -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/*
Fails if a required TLS Secret is not set. Also fails if one Secret is used for two kinds of pods, because one kind
could then impersonate the other.
*/}}
{{- define "roster.checkTlsSecrets" -}}
{{- $external := .Values.externalEnsemble.connectString -}}
{{- if not (include "roster.ensembleTls" (dict "root" . "atLeast" "offered")) -}}
{{- if include "roster.tls" (dict "root" . "atLeast" "mutual") -}}
{{- fail "tls.mode \"mutual\" is about ZooKeeper, and externalEnsemble.tls is false. Use \"required\"." -}}
{{- end -}}
{{- else if and $external (not (include "roster.existingTlsSecret" (dict "root" . "kind" "zookeeper"))) -}}
{{- fail (cat
  "tls.existingSecrets.zookeeper must name the Secret that has the ca.crt of your ensemble."
  "If the ensemble has no TLS, set externalEnsemble.tls to false.") -}}
{{- end -}}
{{- $seen := dict -}}
{{- $serverKinds := empty $external | ternary (list "zookeeper") list -}}
{{- range $kind := concat $serverKinds (list "http" "services" "applications") -}}
{{- $name := include "roster.tlsSecret" (dict "root" $ "kind" $kind) -}}
{{- if and (not $name) (include "roster.tls" (dict "root" $ "atLeast" "mutual")) -}}
{{- fail (cat
  (printf "tls.existingSecrets.%s must name a Secret: tls.mode is \"mutual\"," $kind)
  "and the chart makes no certificates of clients if tls.existingSecrets.zookeeper is set.") -}}
{{- else if and $name (hasKey $seen $name) -}}
{{- fail (cat
  (printf "tls.existingSecrets.%s and tls.existingSecrets.%s are both the Secret %s." (get $seen $name) $kind $name)
  "Give each a certificate of its own.") -}}
{{- end -}}
{{- $_ := set $seen $name $kind -}}
{{- end -}}
{{- end }}

{{/* Renders a script that copies the shared zoo.cfg, so that a server can add its own settings. */}}
{{- define "roster.ownConfig" -}}
cp /conf/zoo.cfg /tmp/zoo.cfg
{{- if include "roster.tls" (dict "root" . "atLeast" "required") }}
echo "secureClientPortAddress=$POD_IP" >>/tmp/zoo.cfg
{{- end }}
{{- end }}

{{/*
Renders the variables with which a Spring Boot application connects to ZooKeeper over TLS. The application gets its
client certificate before the members require one.
Arguments: root, kind ("services" or "applications").
*/}}
{{- define "roster.tlsEnvironment" -}}
{{- if include "roster.ensembleTls" (dict "root" .root "atLeast" "preferred") }}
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
Renders the volume with the issuers that a pod trusts, and with its own certificate and key. A pod never gets the key of
another kind.
Arguments: root, kind ("zookeeper", "services" or "applications").
*/}}
{{- define "roster.tlsVolume" -}}
{{- $root := .root -}}
{{- $server := eq .kind "zookeeper" -}}
- name: tls
  projected:
    sources:
      - secret:
          name: {{ include "roster.tlsSecret" (dict "root" $root "kind" "zookeeper") }}
          items:
            - {key: ca.crt, path: ca.crt}
      {{- with include "roster.tlsSecret" . }}
      - secret:
          name: {{ . }}
          items:
            - {key: tls.crt, path: tls.crt}
            - {key: tls.key, path: tls.key}
      {{- end }}
      {{- if and $server (include "roster.tls" (dict "root" $root "atLeast" "mutual")) }}
      {{- range list "services" "applications" }}
      - secret:
          name: {{ include "roster.tlsSecret" (dict "root" $root "kind" .) }}
          items:
            - {key: ca.crt, path: {{ . }}.crt}
      {{- end }}
      {{- end }}
{{- end }}
