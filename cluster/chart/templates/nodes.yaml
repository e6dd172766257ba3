{{- include "bandera.check" . -}}
{{- $name := include "bandera.name" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "bandera.nodeLabels" . | nindent 4 }}
spec:
  replicas: {{ if include "bandera.isRecovering" . }}0{{ else }}{{ .Values.replicas }}{{ end }}
  serviceName: {{ $name }}-nodes
  # No pod is ready until a majority runs.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  selector:
    matchLabels: {{- include "bandera.nodeLabels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "bandera.nodeLabels" . | nindent 8 }}
        {{- include "bandera.podLabels" . | nindent 8 }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      {{- include "bandera.pod" . | nindent 6 }}
        {{- include "bandera.nodeVolumes" . | nindent 8 }}
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
        {{- range $key, $rule := dict "topology.kubernetes.io/zone" .Values.spread.zones "kubernetes.io/hostname" .Values.spread.machines }}
        - topologyKey: {{ $key }}
          maxSkew: 1
          whenUnsatisfiable: {{ $rule }}
          labelSelector:
            matchLabels: {{- include "bandera.nodeLabels" $ | nindent 14 }}
        {{- end }}
      {{- if .Values.restore.enabled }}
      # No cluster can be formed before this has ended in the first pod: 'cluster init' needs an answer from every node.
      initContainers:
        - name: restore
          command: [bandera, cluster, restore, --if-empty, --reason, restore.enabled of the chart]
          args: {{ empty .Values.restore.name | ternary (list "--newest") (list "--name" .Values.restore.name) | toJson }}
          {{- include "bandera.nodeContainer" . | nindent 10 }}
      {{- end }}
      containers:
        - name: bandera
          args: [node, --log-format, {{ .Values.logFormat }}]
          ports:
            - {name: client, containerPort: 7001}
            - {name: peer, containerPort: 7101}
            - {name: http, containerPort: 7201}
            - {name: probes, containerPort: 7301}
          # The port answers from the first moment, so a long start needs no startup probe.
          livenessProbe:
            httpGet: {path: /livez, port: probes}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: probes}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 3
          lifecycle:
            # Proxies need a moment to stop sending requests.
            preStop:
              sleep: {seconds: 3}
          {{- include "bandera.nodeContainer" . | nindent 10 }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ quote .Values.storage.size }}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{- include "bandera.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "bandera.nodeLabels" . | nindent 6 }}
{{- if include "bandera.createsAccount" . }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "bandera.account" . | quote }}
  labels: {{- include "bandera.labels" . | nindent 4 }}
  annotations: {{ toJson .Values.serviceAccount.annotations }}
automountServiceAccountToken: false
{{- end }}
