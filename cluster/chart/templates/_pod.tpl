{{/* The part that all pods share. */}}
{{- define "bandera.podSettings" -}}
serviceAccountName: {{ include "bandera.account" . | quote }}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext: {{ toJson .Values.podSecurityContext }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- range $key, $value := pick .Values "nodeSelector" "tolerations" "affinity" "priorityClassName" }}
{{- if $value }}
{{ $key }}: {{ toJson $value }}
{{- end }}
{{- end }}
{{- end }}

{{/* The part of the pod that nodes and jobs share. It ends inside the list of volumes. */}}
{{- define "bandera.pod" -}}
{{ include "bandera.podSettings" . }}
volumes:
  - name: tls
    secret: {secretName: {{ include "bandera.tlsSecret" . | quote }}, defaultMode: 288}
{{- end }}

{{/* The volumes that only nodes need, besides their data. */}}
{{- define "bandera.nodeVolumes" -}}
{{- with include "bandera.operatorSecret" . }}
- name: operator
  secret: {secretName: {{ quote . }}, defaultMode: 288}
{{- end }}
{{- with .Values.backup.passphraseSecretName }}
- name: passphrase
  secret: {secretName: {{ quote . }}, defaultMode: 288}
{{- end }}
{{- with .Values.backup.claimName }}
- name: backups
  persistentVolumeClaim: {claimName: {{ quote . }}}
{{- end }}
{{- with .Values.extraVolumes }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/* The part that all containers share. It ends inside the list of variables. */}}
{{- define "bandera.container" -}}
image: {{ include "bandera.image" . | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
env:
  - {name: BANDERA_ENDPOINTS, value: {{ include "bandera.endpoints" . | quote }}}
  - {name: BANDERA_CA, value: /etc/bandera/tls/ca.crt}
{{- end }}

{{/* The settings of a node, by the names of their variables. Empty ones are left out. */}}
{{- define "bandera.settings" -}}
CLUSTER: {{ quote .Values.cluster }}
DATA: /var/lib/bandera/data
GROUP__COUNT: {{ quote .Values.replicas }}
GROUP__PEER: {{ include "bandera.host" . }}:7101
GROUP__CLIENT: {{ include "bandera.host" . }}:7001
GROUP__REGIONS: {{ join "," .Values.regions | quote }}
GROUP__REPLACE_LOST: {{ quote .Values.replaceLost }}
TLS__CA: /etc/bandera/tls/ca.crt
TLS__CERTIFICATE: /etc/bandera/tls/tls.crt
TLS__KEY: /etc/bandera/tls/tls.key
{{- $any := include "bandera.anyHost" . }}
{{- if .Values.ipv6 }}
LISTEN__PEER: "{{ $any }}:7101"
LISTEN__CLIENT: "{{ $any }}:7001"
{{- end }}
PROBES__ADDRESS: "{{ $any }}:7301"
WEB__ADDRESS: "{{ $any }}:7201"
WEB__ALLOW_PLAINTEXT: "true"
{{- with .Values.ingress }}
{{- if .enabled }}
WEB__URL: https://{{ .host }}{{ .path }}
WEB__TRUSTED_PROXIES: {{ toJson .trustedProxies | quote }}
{{- end }}
{{- end }}
{{- with .Values.backup }}
{{- if or .claimName .s3.url }}
BACKUP__INTERVAL: {{ quote .interval }}
BACKUP__KEEP: {{ quote .keep }}
BACKUP__PASSPHRASE_FILE: {{ if .passphraseSecretName }}/etc/bandera/backup/passphrase{{ end }}
{{- if .claimName }}
BACKUP__FOLDER: /var/backups/bandera
{{- else }}
BACKUP__S3__URL: {{ quote .s3.url }}
BACKUP__S3__PREFIX: {{ quote .s3.prefix }}
BACKUP__S3__REGION: {{ quote .s3.region }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* A container with the volume and the settings of a node. It ends inside the list of variables. */}}
{{- define "bandera.nodeContainer" -}}
resources: {{ toJson .Values.resources }}
volumeMounts:
  - {name: data, mountPath: /var/lib/bandera}
  - {name: tls, mountPath: /etc/bandera/tls, readOnly: true}
  {{- if include "bandera.operatorSecret" . }}
  - {name: operator, mountPath: /etc/bandera/operator, readOnly: true}
  {{- end }}
  {{- if .Values.backup.passphraseSecretName }}
  - {name: passphrase, mountPath: /etc/bandera/backup, readOnly: true}
  {{- end }}
  {{- if .Values.backup.claimName }}
  - {name: backups, mountPath: /var/backups/bandera}
  {{- end }}
  {{- range .Values.extraVolumeMounts }}
  - {{ toJson . }}
  {{- end }}
{{- with .Values.backup.s3.secretName }}
envFrom:
  - secretRef: {name: {{ quote . }}}
{{- end }}
{{ include "bandera.container" . }}
  {{- $identity := empty (include "bandera.operatorSecret" .) | ternary "tls" "operator" }}
  - {name: BANDERA_CERTIFICATE, value: /etc/bandera/{{ $identity }}/tls.crt}
  - {name: BANDERA_KEY, value: /etc/bandera/{{ $identity }}/tls.key}
  {{- $settings := include "bandera.settings" . | fromYaml }}
  {{- /* Server-side apply rejects a name that appears twice. */}}
  {{- range .Values.extraEnv }}
  {{- $_ := unset $settings (trimPrefix "BANDERA__" .name) }}
  - {{ toJson . }}
  {{- end }}
  {{- range $name, $value := $settings }}
  {{- if $value }}
  - {name: BANDERA__{{ $name }}, value: {{ quote $value }}}
  {{- end }}
  {{- end }}
{{- end }}
