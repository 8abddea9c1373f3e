# Runs swarmctl in the namespace of the release swarmdns, with an identity from "swarmctl admin create":
#
#   kubectl create secret generic swarmctl --from-file=identity.pem=bob.pem
apiVersion: batch/v1
kind: Job
metadata:
  name: swarmctl
spec:
  template:
    spec:
      restartPolicy: Never
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 5353
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: swarmctl
          image: swarmdns:0.5.0
          command: [swarmctl, "--server=swarmdns-headless:7530", --identity=/identity/identity.pem]
          args: [zone, list]
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: identity, mountPath: /identity}
      volumes:
        - name: identity
          secret:
            secretName: swarmctl
            defaultMode: 288 # 0440, because swarmctl refuses a key that every user can read
