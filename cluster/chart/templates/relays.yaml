{{- if .Values.relays.replicas }}
{{- $name := printf "%s-relays" (include "bandera.name" .) }}
{{- $environments := list }}
{{- range $index, $entry := .Values.relays.environments }}
{{- $environments = append $environments (dict "environment" .environment "token_file" (printf "/etc/bandera/tokens/%d" $index)) }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{- include "bandera.relayLabels" . | nindent 4 }}
spec:
  replicas: {{ .Values.relays.replicas }}
  selector:
    matchLabels: {{- include "bandera.relayLabels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "bandera.relayLabels" . | nindent 8 }}
        {{- include "bandera.podLabels" . | nindent 8 }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      containers:
        - name: relay
          args: [relay, --log-format, {{ quote .Values.logFormat }}]
          resources: {{ toJson .Values.relays.resources }}
          ports:
            - {name: http, containerPort: 8016}
          livenessProbe:
            httpGet: {path: /livez, port: http}
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 2
          volumeMounts:
            - {name: data, mountPath: /var/lib/bandera}
            - {name: tls, mountPath: /etc/bandera/tls, readOnly: true}
            - {name: tokens, mountPath: /etc/bandera/tokens, readOnly: true}
          {{- include "bandera.container" . | nindent 10 }}
            - {name: BANDERA__DATA, value: /var/lib/bandera/relay}
            - {name: BANDERA__ENVIRONMENTS, value: {{ toJson $environments | quote }}}
            - {name: BANDERA__WEB__ADDRESS, value: "{{ include "bandera.anyHost" . }}:8016"}
            - {name: BANDERA__WEB__ALLOW_PLAINTEXT, value: "true"}
      {{- include "bandera.podSettings" . | nindent 6 }}
      volumes:
        - {name: data, emptyDir: {}}
        # Without the key of the nodes.
        - name: tls
          secret:
            secretName: {{ include "bandera.tlsSecret" . | quote }}
            items: [{key: ca.crt, path: ca.crt}]
        - name: tokens
          projected:
            defaultMode: 288
            sources:
              {{- range $index, $entry := .Values.relays.environments }}
              - secret: {name: {{ quote .secretName }}, items: [{key: token, path: "{{ $index }}"}]}
              {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- include "bandera.relayLabels" . | nindent 4 }}
spec:
  selector: {{- include "bandera.relayLabels" . | nindent 4 }}
  ports:
    - {name: http, port: 8016, targetPort: http}
{{- end }}
