# A CNI plugin's manifests, for the lab: each node's pod writes the node's configuration and its routes to the others.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: pods
spec:
  selector:
    matchLabels: {app: pods}
  template:
    metadata:
      labels: {app: pods}
    spec:
      hostNetwork: true
      terminationGracePeriodSeconds: 1
      tolerations: [{operator: Exists}]
      containers:
        - name: pods
          image: registry.k8s.io/e2e-test-images/busybox:1.29-4
          securityContext:
            capabilities: {add: [NET_ADMIN]}
          env:
            - name: ADDRESS
              valueFrom: {fieldRef: {fieldPath: status.hostIP}}
          command:
            - sh
            - -euc
            - |
              own=${ADDRESS##*.}
              for other in $(seq 21 29); do
                test $other = $own || ip route replace 10.244.$other.0/24 via ${ADDRESS%.*}.$other
              done
              cat >/net.d/10-pods.conflist <<END
              {"cniVersion": "0.4.0", "name": "pods", "plugins": [
                {"type": "bridge", "bridge": "cni0", "isGateway": true, "hairpinMode": true,
                 "ipam": {"type": "host-local", "ranges": [[{"subnet": "10.244.$own.0/24"}]], "routes": [{"dst": "0.0.0.0/0"}]}},
                {"type": "portmap", "capabilities": {"portMappings": true}}]}
              END
              exec sleep 1000000000
          resources:
            requests: {cpu: 10m, memory: 16Mi}
          volumeMounts:
            - {name: configuration, mountPath: /net.d}
      volumes:
        - name: configuration
          hostPath: {path: /etc/cni/net.d, type: DirectoryOrCreate}
