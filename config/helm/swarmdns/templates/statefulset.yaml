{{- if eq (toString .Values.enabled) "false" }}
  {{- fail "enabled=false requires a parent chart that declares this dependency with \"condition: swarmdns.enabled\"" }}
{{- end }}
{{- $name := include "swarmdns.name" . -}}
apiVersion: apps/v1
kind: StatefulSet
{{ include "swarmdns.metadata" (list . "") }}
spec:
  replicas: {{ .Values.replicaCount }}
  serviceName: {{ $name }}-headless
  # No pod becomes ready before the three founders run.
  podManagementPolicy: Parallel
  # Lets load balancers add a pod before a rolling upgrade stops the next one.
  minReadySeconds: 10
  selector:
    matchLabels: {{- include "swarmdns.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "swarmdns.selector" . | nindent 8 }}
      annotations:
        kubectl.kubernetes.io/default-container: swarmdns
        checksum/config: {{ include "swarmdns.config" . | sha256sum }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ $name }}
      # A Service named swarmdns would define SWARMDNS_* variables, which the node reads as configuration.
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ add .Values.shutdownDelaySeconds 30 }}
      securityContext: {{ include "swarmdns.podSecurityContext" . }}
      {{- range $key, $value := pick .Values "imagePullSecrets" "priorityClassName" "nodeSelector" "tolerations" }}
      {{- if $value }}
      {{ $key }}: {{ toJson $value }}
      {{- end }}
      {{- end }}
      topologySpreadConstraints:
        {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
        - topologyKey: {{ . }}
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "swarmdns.selector" $ | nindent 14 }}
        {{- end }}
      # An even spread of more than three pods could still put two voters into one zone.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
            - weight: 100
              podAffinityTerm:
                topologyKey: {{ . }}
                labelSelector:
                  matchExpressions:
                    - key: statefulset.kubernetes.io/pod-name
                      operator: In
                      values: [{{ $name }}-0, {{ $name }}-1, {{ $name }}-2]
            {{- end }}
      {{- if or .Values.zoneLookup.enabled .Values.restore.enabled }}
      initContainers:
        {{- if .Values.zoneLookup.enabled }}
        - name: zone
          command: [bash, /etc/swarmdns/find-zone.sh]
          env: {{- include "swarmdns.env" . | nindent 12 }}
          {{- include "swarmdns.container" . | nindent 10 }}
            - {name: account, mountPath: /run/account, readOnly: true}
        {{- end }}
        {{- if .Values.restore.enabled }}
        - name: restore
          args:
            - restore
            - --bootstrap
            - --key=/run/restore/key
            - {{ required "restore.enabled requires backup.s3" .Values.backup.s3 | print "--from=" | quote }}
            {{- range .Values.restore.extraArgs }}
            - {{ quote . }}
            {{- end }}
          env: {{- include "swarmdns.env" . | nindent 12 }}
            - name: SWARMDNS_PASSPHRASE
              valueFrom:
                secretKeyRef:
                  name: {{ required "restore.enabled requires restore.existingSecret" .Values.restore.existingSecret | quote }}
                  key: passphrase
          {{- include "swarmdns.container" . | nindent 10 }}
            - {name: restore, mountPath: /run/restore, readOnly: true}
        {{- end }}
      {{- end }}
      containers:
        - name: swarmdns
          command: [bash, /etc/swarmdns/run.sh]
          env: {{- include "swarmdns.env" . | nindent 12 }}
          ports:
            - {name: dns-udp, containerPort: 5353, protocol: UDP}
            - {name: dns-tcp, containerPort: 5353, protocol: TCP}
            - {name: control, containerPort: 7530}
            - {name: api, containerPort: 8081}
            - {name: metrics, containerPort: 9153}
          # The control port opens once the node has loaded its data or waits for a cluster.
          startupProbe:
            tcpSocket: {port: control}
            periodSeconds: 2
            failureThreshold: 900
          # Liveness is independent of other pods, because a restart cannot restore a quorum.
          livenessProbe:
            httpGet: {path: /health, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /serving, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 3
          {{- include "swarmdns.container" . | nindent 10 }}
        {{- if or .Values.settings .Values.zoneFiles }}
        {{- $resources := dict "requests" (dict "cpu" "10m" "memory" "32Mi") "limits" (dict "cpu" 1 "memory" "384Mi") }}
        - name: settings
          command: [bash, /etc/swarmdns/apply-settings.sh{{ if .Values.pruneSettings }}, --prune{{ end }}]
          env: {{- include "swarmdns.env" . | nindent 12 }}
          {{- include "swarmdns.container" (dict "Chart" .Chart "Values" (set (omit .Values "resources") "resources" $resources)) | nindent 10 }}
            - {name: settings, mountPath: /run/settings/files, readOnly: true}
            - {name: settings-secrets, mountPath: /run/settings/secrets, readOnly: true}
        {{- end }}
      volumes:
        {{- if or .Values.settings .Values.zoneFiles }}
        - {name: settings, configMap: {name: {{ $name }}-settings}}
        - name: settings-secrets
          projected:
            defaultMode: 288 # 0440
            sources:
              - secret: {name: {{ $name }}-settings}
              {{- with .Values.settingsSecret }}
              # A missing Secret must not keep the DNS server from starting.
              - secret: {name: {{ quote . }}, optional: true}
              {{- end }}
        {{- end }}
        - name: config
          projected:
            defaultMode: 288 # 0440
            sources:
              - configMap: {name: {{ $name }}}
              - secret:
                  name: {{ .Values.bootstrap.existingSecret | default $name | quote }}
                  items: [{key: secret, path: bootstrap-secret}]
              {{- with .Values.api.tlsSecret }}
              - secret:
                  name: {{ quote . }}
                  items: [{key: tls.crt, path: api.crt}, {key: tls.key, path: api.key}]
              {{- end }}
        - {name: run, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
        {{- if .Values.zoneLookup.enabled }}
        - name: account
          projected:
            sources:
              - serviceAccountToken: {path: token}
              - configMap: {name: kube-root-ca.crt}
        {{- end }}
        {{- if .Values.restore.enabled }}
        - name: restore
          secret:
            secretName: {{ .Values.restore.existingSecret | quote }}
            items: [{key: key, path: key}]
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.persistence.size | quote }}}
