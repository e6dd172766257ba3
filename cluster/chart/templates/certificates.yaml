{{- $name := include "bandera.name" . -}}
{{- with .Values.tls.certManager }}
{{- if .enabled }}
{{- $issuer := .issuerRef | default (dict "kind" "Issuer" "name" (printf "%s-ca" $name)) -}}
{{- $holders := dict "node" "node/1" -}}
{{- if not $.Values.tls.operatorSecretName }}{{ $_ := set $holders "admin" "operator/admin" }}{{ end -}}
{{- range $holder, $path := $holders }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-{{ $holder }}
  labels: {{- include "bandera.labels" $ | nindent 4 }}
spec:
  secretName: {{ $name }}-{{ $holder }}
  commonName: {{ $name }} {{ $holder }}
  uris: ["spiffe://{{ $.Values.cluster }}/{{ $path }}"]
  usages: [digital signature, client auth{{ if eq $holder "node" }}, server auth{{ end }}]
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  # Nodes warn 30 days before the end.
  duration: 8760h
  renewBefore: 1440h
  issuerRef: {{ toJson $issuer }}
{{- end }}
{{- if not .issuerRef }}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}-root
  labels: {{- include "bandera.labels" $ | nindent 4 }}
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-ca
  labels: {{- include "bandera.labels" $ | nindent 4 }}
spec:
  isCA: true
  secretName: {{ $name }}-ca
  commonName: {{ $name }} CA
  # A new key would invalidate the certificates of all clients.
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Never}
  duration: 87600h
  issuerRef: {kind: Issuer, name: {{ $name }}-root}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}-ca
  labels: {{- include "bandera.labels" $ | nindent 4 }}
spec:
  ca: {secretName: {{ $name }}-ca}
{{- end }}
{{- end }}
{{- end }}
