{{- define "roster.testLocks" -}}
{{ include "roster.http" $ }}
# A lease from its grant to its end, asked of whichever replica the Service names.
{{- if include "roster.https" $ }}
ask lock --owner "helm test" --wait 30s helm-test -- printenv ROSTER_FENCING_TOKEN || fail "the lock was not granted"
[[ $answer =~ ^[0-9]+$ ]] || fail "the lease has no fencing token"
# The wait is shorter than the time to live of the first lease.
ask lock --owner "helm test" --wait 10s helm-test -- true || fail "the lease was not released"
{{- else }}
host={{ include "roster.name" (dict "root" $ "part" "lock-service") }}
lease=$(cat /proc/sys/kernel/random/uuid)
path=/api/v1/locks/helm-test/leases/$lease
http PUT $host 8770 $path '{"owner":"helm test","mode":"EXCLUSIVE","ttl":"30s","wait":"30s"}'
[[ $status == 200 && $answer == *'"HELD"'* ]] || fail "the lock was not granted"
[[ $answer =~ \"fencingToken\":\"[0-9]+\" ]] || fail "the lease has no fencing token"
http POST $host 8770 $path/renew '{}'
[[ $status == 200 ]] || fail "the lease was not renewed"
http DELETE $host 8770 $path
[[ $status == 200 && $answer == *'"RELEASED"'* ]] || fail "the lease was not released"
# Every replica will say so; one that does not know it yet is given a moment.
for i in {1..20}; do
  http GET $host 8770 $path
  [[ $status == 410 ]] && exit 0
  sleep 0.5
done
fail "the lease is not gone"
{{- end }}
{{- end }}
{{- $secret := include "roster.accessSecret" $ }}
{{- $environment := include "roster.secretVariable" (dict "name" "API_KEY" "secret" $secret "key" "client") }}
{{- include "roster.test" (dict
  "root" $
  "name" "test-locks"
  "image" (include "roster.testImage" $)
  "environment" $environment
  "script" (include "roster.testLocks" $)) }}
