apiVersion: apps/v1
kind: Deployment
metadata: {name: till, labels: {tier: front}}
spec:
  replicas: 2
  selector: {matchLabels: {app: till}}
  strategy: {rollingUpdate: {maxSurge: 25%}}
  template:
    metadata: {labels: {app: till}, annotations: {note: open}}
    spec:
      restartPolicy: Always
      tolerations: [{operator: Exists, effect: NoSchedule}]
      containers:
        - name: till
          image: registry.example/till:1.0
          imagePullPolicy: IfNotPresent
          args: [--open]
          env: [{name: MODE, value: shop}]
          ports: [{containerPort: 8080, protocol: TCP}]
          resources: {limits: {cpu: 0.5, memory: 64Mi}}
          securityContext: {runAsNonRoot: true}
          volumeMounts: [{name: cache, mountPath: /cache}]
      volumes: [{name: cache, emptyDir: {}}]
---
apiVersion: v1
kind: Service
metadata: {name: till, labels: {app: till}}
spec:
  type: NodePort
  selector: {app: till}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: shop.example/v1
kind: Crate
metadata: {name: cider, labels: {app: till}}
spec:
  bottles: 6
  litres: 4.5
  shelf: top
  prices: {crate: 12}
  deliveries: [{day: monday, paid: true}]
  notes: {known: {a: b}, anything: [1]}
  wrapping: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: crates.shop.example}
spec:
  group: shop.example
  names: {kind: Crate, plural: crates}
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                bottles: {type: integer}
                litres: {type: number}
                shelf: {x-kubernetes-int-or-string: true}
                prices: {type: object, additionalProperties: {type: integer}}
                deliveries: {type: array, items: {type: object, properties: {day: {type: string}, paid: {type: boolean}}}}
                notes: {x-kubernetes-preserve-unknown-fields: true}
                wrapping: {type: object}
