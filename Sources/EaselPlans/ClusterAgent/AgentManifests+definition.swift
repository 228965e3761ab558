extension AgentManifests {
  /// The namespace, and the custom resource that defines the cluster. Valid for Kubernetes 1.20 to 1.36.
  static let customResourceDefinition = """
    apiVersion: v1
    kind: Namespace
    metadata:
      name: easel-system
      labels:
        # The agent may have to install the pod network: it uses the host's.
        pod-security.kubernetes.io/enforce: privileged
    ---
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: easelclusters.easel.dev
    spec:
      group: easel.dev
      scope: Namespaced
      names: {kind: EaselCluster, listKind: EaselClusterList, plural: easelclusters, singular: easelcluster, shortNames: [easel]}
      versions:
        - name: v1
          served: true
          storage: true
          subresources: {status: {}}
          additionalPrinterColumns:
            - {name: Phase, type: string, jsonPath: .status.phase}
            - {name: Version, type: string, jsonPath: .status.version}
            - {name: Nodes, type: string, jsonPath: .status.nodes}
            - {name: Add-ons, type: string, jsonPath: .status.healthyAddOns}
            - {name: Profile, type: string, jsonPath: .spec.profile.name, priority: 1}
            - {name: Profile-version, type: string, jsonPath: .spec.profile.version, priority: 1}
            - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
          schema:
            openAPIV3Schema:
              type: object
              description: The definition of this Kubernetes cluster. Deleting it removes neither machines nor add-ons nor data.
              required: [spec]
              properties:
                spec:
                  type: object
                  required: [profile, kubernetesVersion, controlPlane]
                  properties:
                    profile:
                      type: object
                      description: The stack of add-ons, as a ConfigMap with the label easel.dev/profile=NAME-VERSION.
                      required: [name, version]
                      properties:
                        name: {type: string, minLength: 1}
                        version: {type: string, minLength: 1}
                    addOnProfiles:
                      type: array
                      description: Profiles whose layers are installed after those of the profile.
                      x-kubernetes-list-type: atomic
                      items:
                        type: object
                        required: [name, version]
                        properties:
                          name: {type: string, minLength: 1}
                          version: {type: string, minLength: 1}
                    kubernetesVersion:
                      type: string
                      description: Changed by the site that owns the cluster.
                      pattern: '^v1\\.[0-9]+\\.[0-9]+$'
                    controlPlane:
                      type: object
                      required: [replicas]
                      properties:
                        replicas: {type: integer, minimum: 1, maximum: 7}
                    pools:
                      type: array
                      description: The worker nodes, changed by the site that owns the cluster.
                      x-kubernetes-list-type: atomic
                      items:
                        type: object
                        required: [name, replicas]
                        properties:
                          name: {type: string, minLength: 1}
                          replicas: {type: integer, minimum: 0}
                          maxReplicas:
                            type: integer
                            minimum: 0
                            description: The cluster autoscaler chooses a size from replicas to this.
                    variables:
                      type: object
                      description: The profile's variables; masked ones are in the Secret CLUSTER-variables.
                      additionalProperties: {type: string}
                      x-kubernetes-map-type: atomic
                    paused: {type: boolean, description: Whether Cluster API leaves the machines as they are.}
                    deleteData:
                      type: array
                      description: >-
                        What may be deleted with its data once it has left the profile: custom resource definitions and volume
                        claims as Kind/NAME or Kind/NAMESPACE/NAME, or a whole layer by its name.
                      x-kubernetes-list-type: atomic
                      items: {type: string}
                    ignoreFields:
                      type: array
                      description: Fields of add-ons' objects that are left to other controllers.
                      x-kubernetes-list-type: atomic
                      items:
                        type: object
                        required: [kind, path]
                        properties:
                          kind: {type: string, minLength: 1}
                          name: {type: string, minLength: 1}
                          path: {type: string, pattern: '^(/[^/]+)+$', description: A JSON pointer such as /spec/replicas.}
                status:
                  type: object
                  properties:
                    phase: {type: string}
                    version: {type: string, description: The lowest Kubernetes version of the nodes.}
                    nodes: {type: string, description: Ready nodes of all nodes.}
                    healthyAddOns: {type: string, description: Healthy add-ons of all add-ons.}
                    observedGeneration: {type: integer, format: int64}
                    addOns:
                      type: array
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys: [name]
                      items:
                        type: object
                        required: [name]
                        properties:
                          name: {type: string}
                          version: {type: string}
                          phase: {type: string}
                          message: {type: string}
                    conditions:
                      type: array
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys: [type]
                      items:
                        type: object
                        required: [type, status]
                        properties:
                          type: {type: string}
                          status: {type: string, enum: ['True', 'False', Unknown]}
                          reason: {type: string}
                          message: {type: string}
                          lastTransitionTime: {type: string, format: date-time}

    """
}
