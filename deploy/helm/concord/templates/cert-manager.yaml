{{- if and (include "concord.enabled" .) (.Values.secrets).certManager }}
{{- $name := include "concord.name" . }}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}-self-signed
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
spec:
  selfSigned: {}
---
# The cluster has an authority of its own, because members accept every certificate that their authority has signed.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-authority
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
spec:
  isCA: true
  commonName: {{ $name }} authority
  secretName: {{ $name }}-authority
  duration: 87600h
  privateKey:
    # With a new key, members and clients would not trust the next certificate.
    rotationPolicy: Never
  issuerRef:
    name: {{ $name }}-self-signed
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}-authority
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
spec:
  ca:
    secretName: {{ $name }}-authority
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
spec:
  commonName: {{ $name }}
  secretName: {{ include "concord.issuedSecret" . }}
  # cert-manager renews the certificate after two thirds of this year, long before Concord's alerts warn.
  duration: 8760h
  usages: [digital signature, key encipherment, server auth, client auth]
  {{- include "concord.certificateNames" . | nindent 2 }}
  privateKey:
    rotationPolicy: Always
  issuerRef:
    name: {{ $name }}-authority
{{- end }}
