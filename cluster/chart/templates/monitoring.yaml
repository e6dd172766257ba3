{{- $name := include "bandera.name" . -}}
{{- $labels := merge (include "bandera.labels" . | fromYaml) .Values.monitoring.labels | toJson -}}
{{- if .Values.monitoring.serviceMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
spec:
  selector:
    matchLabels: {{- include "bandera.nodeLabels" . | nindent 6 }}
  endpoints:
    - port: probes
      interval: {{ .Values.monitoring.interval }}
      relabelings:
        # The rules need one job per cluster that begins with "bandera", and instances that outlast an address.
        - {action: replace, targetLabel: job, replacement: bandera/{{ .Release.Namespace }}/{{ $name }}}
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
{{- end }}
{{- if .Values.monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
spec: {{- .Files.Get "alerts.yml" | required "alerts.yml is empty: it must link to cluster/observability/alerts.yml" | nindent 2 }}
{{- end }}
