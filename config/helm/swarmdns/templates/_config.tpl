{{/* The keys of swarmdns.yaml that the chart sets. All possible pods are listed, so scaling changes nothing. */}}
{{- define "swarmdns.managedConfig" -}}
{{- $name := include "swarmdns.name" . -}}
node:
  name: "" # set by the environment, like swarm.address and swarm.region
  data-directory: /var/lib/swarmdns/data
  shutdown-delay: {{ .Values.shutdownDelaySeconds }}s
listen:
  addresses: ["0.0.0.0:5353", "[::]:5353"]
metrics:
  enabled: true
  address: 0.0.0.0:9153
api:
  enabled: {{ .Values.api.enabled }}
  addresses: ["0.0.0.0:8081", "[::]:8081"]
  {{- if .Values.api.tlsSecret }}
  certificate: /etc/swarmdns/api.crt
  private-key: /etc/swarmdns/api.key
  {{- end }}
{{- with .Values.backup.s3 }}
backup:
  vaults: [{{ quote . }}]
{{- end }}
swarm:
  address: ""
  region: default
  bind: 0.0.0.0
  port: 7530
  admin-socket: /run/swarmdns/admin.sock
  bootstrap:
    secret-file: /etc/swarmdns/bootstrap-secret
    size-file: /etc/swarmdns/size
    founders: [{{ $name }}-0, {{ $name }}-1, {{ $name }}-2]
    peers:
      {{- range until 16 }}
      - {{ $name }}-{{ . }}.{{ $name }}-headless.{{ $.Release.Namespace }}.svc.{{ $.Values.clusterDomain }}
      {{- end }}
{{- end }}

{{/* The complete swarmdns.yaml. The wan profile tolerates CPU throttling and the latency between zones. */}}
{{- define "swarmdns.config" -}}
{{- $managed := include "swarmdns.managedConfig" . | fromYaml -}}
{{- range $section, $keys := .Values.config }}
  {{- range $key, $_ := $keys }}
    {{- if hasKey (get $managed $section | default dict) $key }}
      {{- fail (printf "config.%s.%s is set by the chart; remove it, and see values.yaml for the chart's own values" $section $key) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- $defaults := dict "swarm" (dict "profile" "wan") "api" (dict "url" "https://localhost:8081") -}}
{{- mergeOverwrite $defaults (deepCopy .Values.config) $managed | toYaml -}}
{{- end }}
