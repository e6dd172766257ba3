{{- $name := include "bandera.name" . -}}
{{- $wantsInit := or (eq .Values.init.when "always") (and (eq .Values.init.when "install") .Release.IsInstall) -}}

{{- define "bandera.initPod" -}}
restartPolicy: OnFailure
{{ include "bandera.pod" . }}
containers:
  - name: init
    args: [cluster, init, --wait, 10m, {{ if .Values.init.ignoreBackups }}--ignore-backups, {{ end }}--certificate, /etc/bandera/tls/tls.crt, --key, /etc/bandera/tls/tls.key]
    resources:
      requests: {cpu: 50m, memory: 64Mi}
      limits: {memory: 256Mi}
    volumeMounts:
      - {name: tls, mountPath: /etc/bandera/tls, readOnly: true}
    {{- include "bandera.container" . | nindent 4 }}
{{- end }}

{{- if include "bandera.isRecovering" . }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-recover-{{ .Release.Revision }}
  labels: {{- include "bandera.labels" . | nindent 4 }}
spec:
  template:
    metadata:
      labels: {{- include "bandera.labels" . | nindent 8 }}
        {{- include "bandera.podLabels" . | nindent 8 }}
    spec:
      # The command fails until the nodes have stopped.
      restartPolicy: OnFailure
      {{- include "bandera.pod" . | nindent 6 }}
        {{- include "bandera.nodeVolumes" . | nindent 8 }}
        - name: data
          persistentVolumeClaim: {claimName: data-{{ $name }}-{{ .Values.recover.ordinal }}}
      containers:
        - name: recover
          args: [cluster, recover, --confirm, {{ quote .Values.cluster }}, --reason, recover.ordinal of the chart]
          {{- include "bandera.nodeContainer" . | nindent 10 }}
            - {name: BANDERA__GROUP__ORDINAL, value: {{ quote .Values.recover.ordinal }}}
{{- else if and $wantsInit (not .Values.restore.enabled) }}
# No hook: with --wait, Helm runs hooks when the pods are ready, and they are not ready before this job.
apiVersion: batch/v1
kind: Job
metadata:
  # The pod of a job cannot change, so another pod needs another name.
  name: {{ $name }}-init-{{ print (include "bandera.initPod" .) (include "bandera.podLabels" .) | sha256sum | trunc 6 }}
  labels: {{- include "bandera.labels" . | nindent 4 }}
spec:
  template:
    metadata:
      labels: {{- include "bandera.labels" . | nindent 8 }}
        {{- include "bandera.podLabels" . | nindent 8 }}
    spec: {{- include "bandera.initPod" . | nindent 6 }}
{{- end }}
