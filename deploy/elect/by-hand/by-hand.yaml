# Three nginx, of which one serves: the one that a ConfigMap names. docs/elect.md tells about it.
apiVersion: v1
kind: ServiceAccount
metadata: {name: site}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: site}
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [site], verbs: [get, list, watch, patch]}
  # To make it anew if somebody deletes it. Without this line nobody leads then until this file is applied again.
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create]}
  - {apiGroups: [""], resources: [configmaps], resourceNames: [site], verbs: [get, list, watch]}
  # For the label. With --label none this line goes, and a Service cannot select the leader.
  - {apiGroups: [""], resources: [pods], verbs: [get, list, patch]}
  # For the condition that says why a pod does not lead. All else works without it.
  - {apiGroups: [""], resources: [pods/status], resourceNames: [site-0, site-1, site-2], verbs: [patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: site}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: site}
subjects: [{kind: ServiceAccount, name: site}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: site-nginx}
data:
  nginx.conf: |
    pid /tmp/nginx.pid;
    events {}
    http {
      access_log off;
      client_body_temp_path /tmp/body;
      proxy_temp_path /tmp/proxy;
      fastcgi_temp_path /tmp/fastcgi;
      uwsgi_temp_path /tmp/uwsgi;
      scgi_temp_path /tmp/scgi;
      server {
        listen 8080;
        listen [::]:8080;
        location / { return 200 "$hostname\n"; }
      }
    }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: site}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  serviceName: site
  selector: {matchLabels: {app: site}}
  template:
    metadata: {labels: {app: site}}
    spec:
      serviceAccountName: site
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 10053, runAsGroup: 10053}
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: site}}}
      containers:
        - name: nginx
          image: nginx:1.29
          ports: [{containerPort: 8080}]
          volumeMounts:
            - {name: nginx, mountPath: /etc/nginx/nginx.conf, subPath: nginx.conf}
      # A native sidecar: it starts before nginx, and ends after it.
      initContainers:
        - name: elect
          restartPolicy: Always
          image: registry.example/zonekeeper:0.1.0
          args: [elect, --lease, site, --by-hand, site, --only-with, app=site, --http, "8081"]
          # A rollout goes on when it takes part.
          startupProbe: {httpGet: {path: /readyz/candidate, port: 8081}, periodSeconds: 1, failureThreshold: 1000000}
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
          resources:
            requests: {cpu: 100m, memory: 96Mi}
            limits: {memory: 128Mi}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
      volumes:
        - {name: nginx, configMap: {name: site-nginx}}
        # What a pod's service account has, for the container that needs it and no other.
        - name: account
          projected:
            sources:
              - serviceAccountToken: {path: token, expirationSeconds: 3607}
              - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
---
apiVersion: v1
kind: Service
metadata: {name: site}
spec:
  selector: {app: site, role: leader}
  ports: [{port: 80, targetPort: 8080}]
---
# Last: deleted before their rights, replicas would make it again, and "kubectl replace --force" would wait in vain.
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: site}
