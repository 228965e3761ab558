/// Where the other members of etcd reach the one at an address, as kubeadm sets it up.
package func etcdPeerURL(at address: String) -> String { "https://\(address):2380" }
