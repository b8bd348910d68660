{{/* Refuses values that values.schema.json cannot detect, or not with a helpful message. */}}
{{- define "concord.refusals" -}}
{{- $secret := "(PASSWORD|SECRET|HEADERS)$" -}}
{{- $advice := "put it into a Secret, and name that in tokens.secret, or in extraEnv with valueFrom.secretKeyRef" -}}
{{- $owned := "^(CONCORD_(NODE_ID|CLUSTER_(NAME|MEMBERS|BOOTSTRAP|HOST|PORT|DISCOVERY|DNS_QUERY|TLS_.+)|HTTPS_(PORT|CERTIFICATE|KEY|CLIENT_AUTHENTICATION|CLIENT_AUTHORITIES)|TOKENS_SECRET_FILE)|MP_JWT_VERIFY_(ISSUER|AUDIENCES|PUBLICKEY_LOCATION))$" -}}
{{- range $name, $value := .Values.settings -}}
{{- if regexMatch $secret $name -}}
{{- fail (printf "settings.%s is a secret, but settings are stored in a readable ConfigMap; %s" $name $advice) -}}
{{- else if and (eq $name "CONCORD_HTTPS_CLIENT_AUTHENTICATION") (eq $value "required") -}}
{{- fail (printf "settings.%s is 'required', but Kubernetes' probes have no certificate, so no pod would become ready; remove it and set https.clientAuthorities, which makes client certificates optional" $name) -}}
{{- else if regexMatch $owned $name -}}
{{- fail (printf "settings.%s is set by the chart itself; remove it and use the chart's own value for it, see values.yaml" $name) -}}
{{- else if and (hasPrefix "OTEL_" $name) (not $.Values.telemetry.enabled) -}}
{{- fail (printf "settings.%s has no effect without telemetry.enabled=true, which enables traces" $name) -}}
{{- end -}}
{{- end -}}
{{- range .Values.extraEnv -}}
{{- if and (regexMatch $secret .name) (hasKey . "value") -}}
{{- fail (printf "extraEnv contains the value of %s in plain text, readable for everyone who can see the pods; %s" .name $advice) -}}
{{- end -}}
{{- end -}}
{{- if and (.Values.secrets).generate .Values.cluster.bootstrap -}}
{{- fail "cluster.bootstrap and secrets.generate are both true; remove cluster.bootstrap, because the first installation founds the cluster by itself. To found it once more, see 'Create the cluster again' in docs/operations/kubernetes.md" -}}
{{- end -}}
{{- if and (include "concord.issuedSecret" .) (ne .Values.tls.secret "concord-tls") -}}
{{- fail (printf "tls.secret is '%s', but has no effect with secrets.generate or secrets.certManager; remove it" .Values.tls.secret) -}}
{{- end -}}
{{- if and (include "concord.issuedHttpsSecret" .) (ne .Values.https.secret "concord-https") -}}
{{- fail (printf "https.secret is '%s', but HTTPS uses the issued certificate; set https.useSecret=true to use yours" .Values.https.secret) -}}
{{- end -}}
{{- if and (.Values.secrets).extraNames (not (include "concord.issuedHttpsSecret" .)) -}}
{{- fail "secrets.extraNames has no effect, because HTTPS uses the certificate in https.secret; put the names into that certificate" -}}
{{- end -}}
{{- if and .Values.tokens.keySetUrl (not .Values.tokens.issuer) -}}
{{- fail "tokens.keySetUrl is set, but tokens.issuer is not set; set both or neither" -}}
{{- end -}}
{{- end -}}
