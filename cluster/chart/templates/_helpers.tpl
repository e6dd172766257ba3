{{/* Short enough for the suffixes of jobs, and for the revision label of pods. */}}
{{- define "bandera.name" -}}
{{- $name := contains "bandera" .Release.Name | ternary .Release.Name (printf "%s-bandera" .Release.Name) -}}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,44}$" $name) -}}
{{- fail (printf "%s cannot name the pods: choose a release name that begins with a letter, has no dots, and has at most 37 characters" $name) -}}
{{- end -}}
{{- $name -}}
{{- end }}

{{- define "bandera.labels" -}}
app.kubernetes.io/name: bandera
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "bandera.nodeLabels" -}}
{{ include "bandera.labels" . }}
app.kubernetes.io/component: node
{{- end }}

{{- define "bandera.relayLabels" -}}
{{ include "bandera.labels" . }}
app.kubernetes.io/component: relay
{{- end }}

{{/* podLabels, without the labels by which services and controllers select pods. */}}
{{- define "bandera.podLabels" -}}
{{- with omit (.Values.podLabels | default dict) "app.kubernetes.io/name" "app.kubernetes.io/instance" "app.kubernetes.io/component" -}}
{{ toYaml . }}
{{- end -}}
{{- end }}

{{/* With --reuse-values, an earlier release has no serviceAccount.create. */}}
{{- define "bandera.createsAccount" -}}
{{- if ne (toString .Values.serviceAccount.create) "false" }}true{{ end -}}
{{- end }}

{{- define "bandera.account" -}}
{{- .Values.serviceAccount.name | default (empty (include "bandera.createsAccount" .) | ternary "default" (include "bandera.name" .)) -}}
{{- end }}

{{- define "bandera.image" -}}
{{- with .Values.image -}}
{{ .repository }}{{ if .digest }}@{{ .digest }}{{ else }}:{{ .tag | default $.Chart.AppVersion }}{{ end }}
{{- end -}}
{{- end }}

{{/* The host that stands for all addresses of a pod. */}}
{{- define "bandera.anyHost" -}}
{{- if .Values.ipv6 }}[::]{{ else }}0.0.0.0{{ end -}}
{{- end }}

{{/* The host name of a pod, with {ordinal}. */}}
{{- define "bandera.host" -}}
{{- $name := include "bandera.name" . -}}
{{ $name }}-{ordinal}.{{ $name }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* The client addresses of all nodes, with commas. */}}
{{- define "bandera.endpoints" -}}
{{- $addresses := list -}}
{{- range $ordinal := until (int .Values.replicas) -}}
{{- $host := include "bandera.host" $ | replace "{ordinal}" (toString $ordinal) -}}
{{- $addresses = append $addresses (printf "%s:7001" $host) -}}
{{- end -}}
{{- join "," $addresses -}}
{{- end }}

{{- define "bandera.isRecovering" -}}
{{- if ge (int .Values.recover.ordinal) 0 }}true{{ end -}}
{{- end }}

{{- define "bandera.tlsSecret" -}}
{{- .Values.tls.secretName | default (printf "%s-node" (include "bandera.name" .)) -}}
{{- end }}

{{- define "bandera.operatorSecret" -}}
{{- .Values.tls.operatorSecretName | default (ternary (printf "%s-admin" (include "bandera.name" .)) "" .Values.tls.certManager.enabled) -}}
{{- end }}

{{/* The checks that compare several values; values.schema.json has the others. */}}
{{- define "bandera.check" -}}
{{- with .Values -}}
{{- if eq (empty .tls.secretName) (not .tls.certManager.enabled) -}}
{{- fail "the nodes need a certificate: set either tls.secretName or tls.certManager.enabled" -}}
{{- end -}}
{{- if and .backup.claimName .backup.s3.url -}}
{{- fail "backups have one destination: set either backup.claimName or backup.s3.url" -}}
{{- end -}}
{{- if and .restore.enabled (not (or .backup.claimName .backup.s3.url)) -}}
{{- fail "restore.enabled needs the place of the backups: set backup.claimName or backup.s3.url" -}}
{{- end -}}
{{- if and .ingress.enabled (not (and .ingress.host .ingress.trustedProxies)) -}}
{{- fail "the ingress needs ingress.host, and the network of the ingress controller in ingress.trustedProxies" -}}
{{- end -}}
{{- if and .relays.replicas (not .relays.environments) -}}
{{- fail "relays need relays.environments, each with the Secret of a server_sdk token" -}}
{{- end -}}
{{- if ge (int .recover.ordinal) (int .replicas) -}}
{{- fail "recover.ordinal names no pod: ordinals begin at 0, and are less than replicas" -}}
{{- end -}}
{{- end -}}
{{- end }}
