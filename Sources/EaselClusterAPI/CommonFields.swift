extension Field {
  static let sshPublicKey = Field.optional(
    "sshPublicKey", "Public SSH keys for the user easel on the machines, on lines or after commas (default: none)")

  /// Every environment has these.
  static let everywhere = [
    unhealthySeconds, maxUnhealthyPercent, agentImage,
    extra(
      "imageRegistry", "The registry that machines ask first for every image, as easel content push fills it", .registry
    ),
    extra("registryCA", "The authority of that registry's certificate", .certificates),
    extra("proxy", "The HTTP proxy through which machines fetch images", .url),
    extra("noProxy", "Hosts and networks that they reach without it", .list),
  ]

  static let zone = extra("zone", "The zone of workers (default: the provider chooses)").perPool
  static let controlPlaneZones = extra("controlPlaneZones", "The zones over which control planes are spread", .list)
  static let authority = extra("ca", "The private authority of the server's certificate", .certificates)

  static let unhealthySeconds = Field.number(
    "unhealthySeconds", "Replace a machine whose node has not been Ready for this many seconds", 300, in: 30...86_400)

  /// When more are unhealthy at once, the network or the environment is to blame, and new machines would not help.
  static let maxUnhealthyPercent = Field.number(
    "maxUnhealthyPercent",
    "Replace no machine while more than this percentage of them is unhealthy; with 0, none is ever replaced", 40,
    in: 0...100)

  private static let agentImage = Field.optional(
    "agentImage",
    "Easel's agent in a registry that the machines reach (default: the site uploads it to the control planes)")

  /// For environments without a load balancer.
  static let controlPlaneAddress = Field(
    name: "controlPlaneAddress", form: .address, help: "A free address in the machines' network, for the API servers",
    standard: nil, example: "192.0.2.10", isPermanent: true)
}
