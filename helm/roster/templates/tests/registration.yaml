{{- define "roster.testRegistration" -}}
{{ include "roster.http" $ }}
# A program that knows ZooKeeper alone registers an instance, with the applications' user; the registry finds it, and
# loses it when the program's session is closed.
service=helm-test-$RANDOM
instances() {
{{- if include "roster.https" $ }}
  ask --json services $service && answer=${answer//[[:space:]]/}
{{- else }}
  http GET {{ include "roster.name" (dict "root" $ "part" "registry-server") }} 8760 /api/v1/services/$service
  [[ $status == 200 ]]
{{- end }}
}
{{- if include "roster.tls" (dict "root" $ "atLeast" "mutual") }}
{{ include "roster.tlsKey" (include "roster.tlsSecret" (dict "root" $ "kind" "applications")) }}
{ key && cat /tls/tls.crt; } >/tmp/tls.pem || exit 1
CLIENT_JVMFLAGS+=" -Dzookeeper.ssl.keyStore.location=/tmp/tls.pem -Dzookeeper.ssl.keyStore.type=PEM"
{{- end }}
mkfifo /tmp/commands
zkCli.sh -server "$CONNECT_STRING" </tmp/commands >/tmp/zkCli.log 2>&1 &
client=$!
exec 4>/tmp/commands
acl={{ if .Values.ensembleAccess.byCertificate }}x509:CN=applications:cdrwa,x509:CN=roster:cdrwa{{ end }}
if [[ -n $ZOOKEEPER_USER ]]; then
  echo "addauth digest $ZOOKEEPER_USER:$ZOOKEEPER_PASSWORD" >&4
  acl=auth::cdrwa
fi
# The root is there as soon as the first application has registered.
echo "create /servers '' $acl" >&4
echo "create -e -s /servers/$service 10.0.0.1:9001 $acl" >&4
found=
echo "waiting for $service"
for i in {1..60}; do
  instances || fail "the registry did not answer"
  [[ $answer == *"\"$service"[0-9]*'"10.0.0.1"'* ]] && found=yes && break
  sleep 0.5
done
[[ -n $found ]] || { cat /tmp/zkCli.log; fail "the instance was not found"; }
# An instance that ends without this status counts as lost, and "roster status" reports that for an hour.
[[ $answer =~ ${service}[0-9]{10} ]]
echo "set /servers/${BASH_REMATCH[0]}" '{"address":"10.0.0.1","port":9001,"payload":{"metadata":{"instance_status":"DRAINING"}}}' >&4
echo quit >&4
exec 4>&-
wait $client
echo "found; waiting for its end"
# The only instance of a service is listed for another 30 s, lest its sudden end be a mistake.
for i in {1..100}; do
  instances
  [[ $answer == *'"instances":[]'* ]] && exit 0
  sleep 1
done
fail "the instance is not gone"
{{- end }}
{{- define "roster.testRegistrationEnvironment" -}}
- name: CONNECT_STRING
  value: {{ include "roster.connectString" $ | quote }}
{{- if include "roster.ensembleTls" (dict "root" $ "atLeast" "preferred") }}
- name: CLIENT_JVMFLAGS
  value: >-
    -Dzookeeper.client.secure=true
    -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
    -Dzookeeper.ssl.trustStore.location=/tls/ca.crt
    -Dzookeeper.ssl.trustStore.type=PEM
{{- end }}
{{ include "roster.secretVariable" (dict "name" "API_KEY" "secret" (include "roster.accessSecret" $) "key" "client") }}
{{- if and .Values.ensembleAccess.enabled (not .Values.ensembleAccess.byCertificate) }}
{{- $secret := include "roster.ensembleSecret" $ }}
{{ include "roster.secretVariable" (dict "name" "ZOOKEEPER_USER" "secret" $secret "key" "client-username") }}
{{ include "roster.secretVariable" (dict "name" "ZOOKEEPER_PASSWORD" "secret" $secret "key" "client-password") }}
{{- end }}
{{- end }}
{{- include "roster.test" (dict
  "root" $
  "name" "test-registration"
  "image" (include "roster.zookeeperImage" $)
  "environment" (include "roster.testRegistrationEnvironment" $)
  "script" (include "roster.testRegistration" $)) }}
