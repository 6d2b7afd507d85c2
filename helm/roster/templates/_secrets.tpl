{{/* The metadata of a Secret that the chart makes, of (list $ "name" "access"). It never changes, so a restored Secret causes no conflict. */}}
{{- define "roster.secretHead" -}}
apiVersion: v1
kind: Secret
metadata:
  name: {{ index . 1 }}
  labels: {{- omit (include "roster.labels" (list (index . 0) (index . 2)) | fromYaml) "helm.sh/chart" | toYaml | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
{{- end }}

{{/* A Secret of the chart that no pod uses any more, of the same. It stays in the release: Helm cannot roll back to an object that it has let go. */}}
{{- define "roster.unusedSecret" -}}
{{- $name := index . 1 -}}
{{- with index . 0 -}}
{{- $known := (lookup "v1" "Secret" .Release.Namespace $name) -}}
{{- if eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $known) .Release.Name }}
{{ include "roster.secretHead" $ }}
type: {{ $known.type }}
data: {{- toYaml $known.data | nindent 2 }}
---
{{- end -}}
{{- end -}}
{{- end }}

{{/* The names of a Service, separated by spaces, of (list $ "zookeeper"). */}}
{{- define "roster.hostNames" -}}
{{- $name := include "roster.name" . -}}
{{- $namespace := (index . 0).Release.Namespace -}}
{{ $name }} {{ $name }}.{{ $namespace }} {{ $name }}.{{ $namespace }}.svc {{ include "roster.domain" . }}
{{- end }}

{{/*
A Secret with a certificate and its issuer, of (dict "root" $ "name" "…" "issuer" "…" "hosts" (list …) "addresses" (list …)). Nobody keeps the
key of the issuer, so a renewal brings a new one: it waits in next-…, and stands in ca.crt before and until all certificates have changed.
*/}}
{{- define "roster.certificates" -}}
{{- $name := .name -}}
{{- $known := dict -}}
{{- with .root -}}
{{- $known = (lookup "v1" "Secret" .Release.Namespace $name).data | default dict | deepCopy -}}
{{- end -}}
{{- $step := (.root.Values.tls.renewal | default "") -}}
{{- if not $known -}}
{{- $known = include "roster.newCertificate" . | fromYaml -}}
{{- else if and (eq $step "prepare") (not (get $known "next-tls.crt")) -}}
{{- $next := include "roster.newCertificate" . | fromYaml -}}
{{- range $key, $value := $next }}{{ $_ := set $known (printf "next-%s" $key) $value }}{{ end -}}
{{- $_ := set $known "ca.crt" (printf "%s%s" (get $known "ca.crt" | b64dec) (get $next "ca.crt" | b64dec) | b64enc) -}}
{{- else if eq $step "switch" -}}
{{- range list "tls.crt" "tls.key" -}}
{{- $_ := set $known . (get $known (printf "next-%s" .) | required (printf "The Secret %s has no next certificate. First upgrade with tls.renewal=prepare." $name)) -}}
{{- end -}}
{{- else if and (not $step) (get $known "next-tls.crt") (eq (get $known "tls.crt") (get $known "next-tls.crt")) -}}
{{- /* Emptied, because Helm cannot remove what kubectl has restored. */ -}}
{{- $known = dict "ca.crt" (get $known "next-ca.crt") "tls.crt" (get $known "tls.crt") "tls.key" (get $known "tls.key") "next-ca.crt" "" "next-tls.crt" "" "next-tls.key" "" -}}
{{- end -}}
{{ include "roster.secretHead" (list .root $name "tls") }}
type: kubernetes.io/tls
data: {{- toYaml $known | nindent 2 }}
{{- end }}

{{- define "roster.newCertificate" -}}
{{- /* ZooKeeper keeps only one of two issuers that have the same name. */ -}}
{{- $issuer := genCA (printf "%s in %s, %s" .issuer .root.Release.Namespace (now | date "2006-01-02 15:04:05")) 3650 -}}
{{- $certificate := genSignedCert (first .hosts) (.addresses | default list) (concat .hosts) 3650 $issuer -}}
{{ dict "ca.crt" ($issuer.Cert | b64enc) "tls.crt" ($certificate.Cert | b64enc) "tls.key" ($certificate.Key | b64enc) | toYaml }}
{{- end }}

{{/* Refuses a certificate of the chart that was made for another clusterDomain. A name stands in a certificate as plain text. */}}
{{- define "roster.checkMemberNames" -}}
{{- $name := include "roster.secretName" (list . "zookeeper-tls") -}}
{{- $wanted := include "roster.domain" (list . "zookeeper-headless") -}}
{{- with get ((lookup "v1" "Secret" .Release.Namespace $name).data | default dict) "tls.crt" -}}
{{- $certificate := regexReplaceAll "-----[A-Z ]+-----|\\s" (b64dec .) "" | b64dec -}}
{{- if and (contains "zookeeper-headless" $certificate) (not (regexMatch (printf "%s[^-.a-z0-9]" (regexQuoteMeta $wanted)) $certificate)) -}}
{{- fail (printf "The certificate in the Secret %s is not for *.%s: clusterDomain has changed, and the members could not connect. Delete the Secret, repeat this command, and give the new ca.crt to the applications." $name $wanted) -}}
{{- end -}}
{{- end -}}
{{- end }}
