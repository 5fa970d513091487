# Three nginx, of which one serves: docs/elect.md. The image of "elect" is deploy/image, from your registry.
apiVersion: v1
kind: ServiceAccount
metadata: {name: web}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: web}
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [web], verbs: [get, list, watch, patch]}
  # To make it anew if somebody deletes it. Without this line nobody leads then until this file is applied again.
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create]}
  # For the label. With --label none this line goes, and a Service cannot select the leader.
  - {apiGroups: [""], resources: [pods], verbs: [get, list, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: web}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: web}
subjects: [{kind: ServiceAccount, name: web}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: web-nginx}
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
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      serviceAccountName: web
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 10053, runAsGroup: 10053}
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: web}},
           matchLabelKeys: [pod-template-hash]}
      containers:
        - name: nginx
          image: nginx:1.29
          ports: [{containerPort: 8080}]
          volumeMounts:
            - {name: nginx, mountPath: /etc/nginx/nginx.conf, subPath: nginx.conf}
        - name: elect
          image: registry.example/zonekeeper:0.1.0
          # It takes part as soon as nginx answers.
          command:
            - bash
            - -c
            - |
              trap exit TERM
              answers() {
                exec 3<>/dev/tcp/127.0.0.1/8080 && printf 'GET / HTTP/1.0\r\n\r\n' >&3 &&
                  read -rt 1 _ code _ <&3 && [[ $code = [23]* ]]
              }
              until (answers) 2>/dev/null; do sleep 0.2; done
              exec zonekeeper elect --lease web --only-with app=web --unready-for 10 --http 8081
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
          # A rollout goes on when it takes part.
          startupProbe: {httpGet: {path: /readyz/candidate, port: 8081}, periodSeconds: 1, failureThreshold: 1000000}
          # Of nginx: where that does not answer any more, another pod shall lead.
          livenessProbe: {httpGet: {path: /, port: 8080}}
          resources:
            requests: {cpu: 100m, memory: 96Mi}
            limits: {memory: 128Mi}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
      volumes:
        - {name: nginx, configMap: {name: web-nginx}}
        # What a pod's service account has, for the container that needs it and no other.
        - name: account
          projected:
            sources:
              - serviceAccountToken: {path: token, expirationSeconds: 3607}
              - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web, role: leader}
  ports: [{port: 80, targetPort: 8080}]
---
# Last: deleted before their rights, replicas would make it again, and "kubectl replace --force" would wait in vain.
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: web}
