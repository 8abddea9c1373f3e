{{- $service := .Values.service }}
{{- if and (ne $service.type "LoadBalancer") (or $service.loadBalancerClass $service.loadBalancerIP $service.perPod.loadBalancerIPs) }}
  {{- fail (printf "a %s Service has no load balancer class or address; remove these values, or set service.type=LoadBalancer" $service.type) }}
{{- end }}
{{- if and $service.perPod.loadBalancerIPs (not $service.perPod.enabled) }}
  {{- fail "service.perPod.loadBalancerIPs requires service.perPod.enabled" }}
{{- end }}

{{- /* Port 53 is fixed, because Kubernetes confuses UDP and TCP ports of equal number when it patches them. */}}
{{- $udp := dict "name" "dns-udp" "port" 53 "targetPort" 5353 "protocol" "UDP" }}
{{- $tcp := dict "name" "dns-tcp" "port" 53 "targetPort" 5353 "protocol" "TCP" }}
{{- $ports := concat (list $udp $tcp) $service.extraPorts }}

{{- /* The protocols, addresses and additional annotations of the Services, by the suffixes of their names. */}}
{{- $protocolSets := dict "" (list "UDP" "TCP") }}
{{- if $service.separateProtocols }}
  {{- $protocolSets = dict "-udp" (list "UDP") "-tcp" (list "TCP") }}
{{- end }}
{{- $addresses := dict "" $service.loadBalancerIP }}
{{- range $ordinal, $address := $service.perPod.loadBalancerIPs }}
  {{- $_ := set $addresses (printf "-%d" $ordinal) $address }}
{{- end }}
{{- $targets := dict "" dict }}
{{- if $service.perPod.enabled }}
  {{- range $ordinal := until (int .Values.replicaCount) }}
    {{- $own := dict }}
    {{- if lt $ordinal (len $service.perPod.annotations) }}
      {{- $own = index $service.perPod.annotations $ordinal }}
    {{- end }}
    {{- $_ := set $targets (printf "-%d" $ordinal) $own }}
  {{- end }}
{{- end }}

{{- range $pod, $annotations := $targets }}
{{- range $suffix, $protocols := $protocolSets }}
---
apiVersion: v1
kind: Service
{{ include "swarmdns.metadata" (list $ (print $pod $suffix)) }}
  {{- with merge dict $annotations $service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $service.type }}
  {{- with $service.loadBalancerClass }}
  loadBalancerClass: {{ quote . }}
  {{- end }}
  {{- with get $addresses $pod }}
  loadBalancerIP: {{ quote . }}
  {{- end }}
  ipFamilyPolicy: {{ $service.ipFamilyPolicy }}
  {{- if ne $service.type "ClusterIP" }}
  externalTrafficPolicy: {{ $service.externalTrafficPolicy }}
  {{- end }}
  selector: {{- include "swarmdns.selector" $ | nindent 4 }}
    {{- if $pod }}
    statefulset.kubernetes.io/pod-name: {{ include "swarmdns.name" $ }}{{ $pod }}
    {{- end }}
  ports:
    {{- range $ports }}
    {{- if has .protocol $protocols }}
    - {{ toJson . }}
    {{- end }}
    {{- end }}
{{- end }}
{{- end }}
