#!/bin/bash
# account-test.sh EASEL: adds accounts, checks them, and asks for the choices of a new cluster's fields. OpenStack's Keystone is real. AWS is
# played by moto, which checks signatures and policies, and vCenter by govmomi's simulator. The rest is a stand-in of our own
# (stand-ins/clouds.py).
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
for part in common requirements; do
  # shellcheck source=/dev/null
  . "$here/$part.sh"
done
easel=$1
python=$LAB_CACHE/accounts-1/bin
vcenter=$LAB_CACHE/vcenter

if [[ -z ${ACCOUNT_TEST_WORK:-} ]]; then
  if [[ ! -e $python/.done ]]; then
    python3 -c 'import ensurepip' 2>/dev/null || install_missing /none:python3-venv
    python3 -m venv --clear "${python%/bin}"
    step "moto and Keystone installed" "$python/pip" install --quiet --disable-pip-version-check 'moto[server]==5.2.7' keystone==30.0.0
    touch "$python/.done"
  fi
  ACCOUNT_TEST_WORK=$(mktemp -d /tmp/easel-account-test.XXXXXX)
  export ACCOUNT_TEST_WORK
  trap 'rm -rf "$ACCOUNT_TEST_WORK"' EXIT
  if [[ ! $vcenter -nt $here/vcenter.go ]]; then
    install_missing go:golang-go /usr/share/gocode/src/github.com/vmware/govmomi:golang-github-vmware-govmomi-dev
    export GO111MODULE=off GOPATH=/usr/share/gocode GOCACHE=$ACCOUNT_TEST_WORK/go
    step "vCenter's simulator built" go build -o "$vcenter" "$here/vcenter.go"
  fi
  install_missing jq:jq openssl:openssl
  unshare --net --pid --fork --kill-child --mount-proc "$0" "$@"
  exit
fi

cd "$ACCOUNT_TEST_WORK"
ip link set lo up
export no_proxy='*'
# The stand-ins have the clouds' own names.
azure_names="login.microsoftonline.com management.azure.com"
google_names="oauth2.googleapis.com compute.googleapis.com cloudresourcemanager.googleapis.com"
{ cat /etc/hosts; echo "127.0.0.1 $azure_names"; echo "127.0.0.2 $google_names"; } >hosts
mount --bind hosts /etc/hosts
openssl req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out certificate.pem -days 2 -subj /CN=stand-in \
  -addext "subjectAltName=IP:127.0.0.1$(printf ',DNS:%s' $azure_names $google_names)" 2>openssl.log
openssl x509 -in certificate.pem -noout -pubkey >public.pem
export SSL_CERT_FILE=$PWD/certificate.pem
"$vcenter" 127.0.0.1:8989 admin right certificate.pem key.pem >vcenter.log 2>&1 &
python3 "$here/stand-ins/clouds.py" certificate.pem key.pem >clouds.log 2>&1 &
# The first five calls make a user and a role; from then on, moto checks who asks for what.
INITIAL_NO_AUTH_ACTION_COUNT=5 "$python/python" - >moto.log 2>&1 <<'END' &
from moto.ec2.models.instance_types import InstanceTypeBackend as backend
from moto.server import main
# Unlike AWS, it puts all types on one page, which a busy machine does not render within Easel's timeout.
backend.instance_types = [each for each in backend.instance_types if each["InstanceType"].startswith("t3.")]
main(["--port", "5001"])
END
mkdir fernet credentials
cat >keystone.conf <<END
[database]
connection = sqlite:///$PWD/keystone.db
[fernet_tokens]
key_repository = $PWD/fernet
[credential]
key_repository = $PWD/credentials
END
manage() { "$python/keystone-manage" --config-file keystone.conf "$@" >>manage.log 2>&1 || { tail -n 20 manage.log >&2; exit 1; }; }
manage db_sync
manage fernet_setup --keystone-user root --keystone-group root
manage credential_setup --keystone-user root --keystone-group root
manage bootstrap --bootstrap-password right --bootstrap-public-url http://127.0.0.1:5000/v3
"$python/python" - --config-file "$PWD/keystone.conf" >keystone.log 2>&1 <<'END' &
import ssl, threading
from wsgiref.simple_server import make_server
from keystone.server.wsgi import initialize_public_application
keystone = initialize_public_application()
secure = make_server("127.0.0.1", 5003, keystone)
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain("certificate.pem", "key.pem")
secure.socket = tls.wrap_socket(secure.socket, server_side=True)
threading.Thread(target=secure.serve_forever, daemon=True).start()
make_server("127.0.0.1", 5000, keystone).serve_forever()
END
for port in 443 5000 5001 5002 5003 5240 8989 9440; do
  for _ in {1..300}; do (: <"/dev/tcp/127.0.0.1/$port") 2>/dev/null && break; sleep 0.2; done
done

# Keystone lists where the other services are.
keystone() { curl -sf -H "X-Auth-Token: ${token:-}" -H 'Content-Type: application/json' "http://127.0.0.1:5000/v3/$1" -d "$2" "${@:3}"; }
login='{"methods": ["password"], "password": {"user": {"name": "admin", "password": "right", "domain": {"name": "Default"}}}}'
project='{"project": {"name": "admin", "domain": {"name": "Default"}}}'
token=$(keystone auth/tokens "{\"auth\": {\"identity\": $login, \"scope\": $project}}" -D - -o token | sed -n 's/^x-subject-token: *//Ip' | tr -d '\r')
for service in compute/v2.1 image network; do
  id=$(keystone services "{\"service\": {\"type\": \"${service%/*}\"}}" | jq -r .service.id)
  url=http://127.0.0.1:5002/$service
  keystone endpoints "{\"endpoint\": {\"interface\": \"public\", \"service_id\": \"$id\", \"url\": \"$url\"}}" >endpoint
done

iam() {
  curl -sf --aws-sigv4 aws:amz:us-east-1:iam -u any:one -d 'Version=2010-05-08&UserName=easel' "$@" http://127.0.0.1:5001/
}
iam -d Action=CreateUser >user
iam -d Action=PutUserPolicy -d PolicyName=easel --data-urlencode \
  'PolicyDocument={"Version": "2012-10-17", "Statement": {"Effect": "Allow", "Action": ["ec2:Describe*", "sts:*"], "Resource": "*"}}' >policy
iam -d Action=CreateRole -d RoleName=ops --data-urlencode 'AssumeRolePolicyDocument={"Version": "2012-10-17", "Statement":
  [{"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"AWS": "arn:aws:iam::123456789012:user/easel"}}]}' >role
iam -d Action=PutRolePolicy -d RoleName=ops -d PolicyName=ops --data-urlencode \
  'PolicyDocument={"Version": "2012-10-17", "Statement": {"Effect": "Allow", "Action": ["ec2:Describe*", "iam:Get*"], "Resource": "*"}}' >policy
iam -d Action=CreateAccessKey >key

key() { sed -n "s:.*<$1>\(.*\)</$1>.*:\1:p" key; }
cat >aws <<END
[default]
aws_access_key_id = $(key AccessKeyId)
aws_secret_access_key = $(key SecretAccessKey)
[wrong]
aws_access_key_id = $(key AccessKeyId)
aws_secret_access_key = secret/+=
END
cat >clouds.yaml <<'END'
clouds:
  right: {auth: {auth_url: "http://127.0.0.1:5000", username: admin, password: right, project_name: admin}}
  wrong: {auth: {auth_url: "http://127.0.0.1:5000/v3", username: admin, password: wrong}}
  unscoped: {auth: {auth_url: "http://127.0.0.1:5000", username: admin, password: right}}
  split: {profile: ours, auth: {username: admin, tenant_name: admin, domain_id: default}}
  secure: {cacert: certificate.pem, auth: {auth_url: "https://127.0.0.1:5003", username: admin, password: right, project_name: admin}}
  any: {verify: false, auth: {auth_url: "https://127.0.0.1:5003", username: admin, password: right, project_name: admin}}
END
echo '{"appId": "client", "password": "right&=", "tenant": "tenant"}' >azure
echo '{"appId": "client", "password": "wrong", "tenant": "tenant"}' >azure-wrong
jq -n --rawfile key key.pem '{type: "service_account", project_id: "project", client_email: "easel", private_key: $key}' >google
jq '.client_email = "other"' google >google-wrong
jq '.private_key = "no key"' google >google-broken
printf 'MAAS_ENDPOINT: http://127.0.0.1:5240/MAAS/\nMAAS_API_KEY: consumer:token:right\n' >maas
sed s/right/wrong/ maas >maas-wrong
printf 'username: admin\npassword: right\n' >login
printf 'username: admin\npassword: wrong\n' >login-wrong
export AWS_ENDPOINT_URL=http://127.0.0.1:5001
# says STATUS TEXT ARGUMENTS...: what Easel answers, and its exit status.
says() {
  local wanted=$1 text=$2 status=0 output
  shift 2
  output=$("$easel" --state site account "$@" 2>&1) || status=$?
  [[ $status == "$wanted" && $output == *"$text"* ]] || { printf 'easel account %s: status %s\n%s\n' "$*" "$status" "$output" >&2; exit 1; }
  echo "passed: $text"
}
says 0 "AWS accepts the credentials of cloud; their permissions are unchecked" add cloud --environment aws --from-file aws
says 0 "AWS accepts the credentials of cloud" check cloud
says 3 "AWS refuses the credentials (status 403: The request signature" add other --environment aws --from-file aws --set profile=wrong
says 0 "eu-central-1" choices cloud region
says 2 "the instance types depend on region" choices cloud workerInstanceType
says 0 "t3.large" choices cloud workerInstanceType --set region=eu-central-1
says 0 "AWS has no images" choices cloud ami --set region=eu-central-1
printf '[profile ops]\nrole_arn = arn:aws:iam::123456789012:role/ops\nsource_profile = default\n' >config
says 0 "AWS accepts the credentials of role" add role --environment aws --from-file aws --set profile=ops
version=(--version v1.35.2)
says 3 "AWS has no instance profile control-plane." check role "${version[@]}" --set region=eu-central-1
says 3 "publishes no image with Kubernetes v1.35.2 in eu-central-1" check cloud "${version[@]}" --set region=eu-central-1
says 3 "there are: eu-central-1" check cloud "${version[@]}" --set region=eu-centrl-1
says 3 "no private subnet of vpc-1 has a way out" check cloud "${version[@]}" --set region=eu-central-1 --set vpc=vpc-1 --set subnets=a

says 0 "OpenStack accepts the credentials of stack" add stack --environment openstack --from-file clouds.yaml --set cloud=right
says 3 "OpenStack refuses the credentials" add other --environment openstack --from-file clouds.yaml --set cloud=wrong
says 0 "m1.medium  2 CPUs, 4 GiB" choices stack workerFlavor
says 0 "ubuntu-2404-kube-{version}  v1.35.2" choices stack image
says 0 "public" choices stack externalNetwork
says 2 "the cloud names no project" add other --environment openstack --from-file clouds.yaml --set cloud=unscoped
echo 'public-clouds: {ours: {auth: {auth_url: "http://127.0.0.1:5000"}}}' >clouds-public.yaml
echo 'clouds: {split: {auth: {password: right}}}' >secure.yaml
says 0 "OpenStack accepts the credentials of split" add split --environment openstack --from-file clouds.yaml --set cloud=split
keystone "users/$(jq -r .token.user.id token)/application_credentials" '{"application_credential": {"name": "brief", "expires_at": "2999-01-01T00:00:00"}}' |
  jq '{clouds: {brief: {auth: {auth_url: "http://127.0.0.1:5000", username: "admin", application_credential_name: "brief",
    application_credential_secret: .application_credential.secret}}}}' >brief.yaml
says 0 "an application credential that ends on 2999-01-01" add brief --environment openstack --from-file brief.yaml
cluster=("${version[@]}" --set externalNetwork=public --set 'image=ubuntu-2404-kube-{version}' --set controlPlaneFlavor=m1.medium --set workerFlavor=m1.medium)
says 3 "the cloud has no Octavia" check stack "${cluster[@]}"
cluster+=(--set loadBalancer=none)
says 3 "the cluster loses its endpoint" check stack "${cluster[@]}"
cluster+=(--set controlPlaneAddress=192.0.2.10)
says 3 '"typo" is not among the networks' check stack "${cluster[@]}" --set network=typo
says 0 "nothing that was checked is missing" check stack "${cluster[@]}" --set network=inner
says 3 "use a password, or an application credential without" check brief "${cluster[@]}" --set network=inner

vsphere=(--environment vsphere --set server=127.0.0.1:8989)
says 0 "VMware vSphere accepts the credentials of lab" add lab "${vsphere[@]}" --from-file login
says 3 "VMware vSphere refuses the credentials (status 500: Login failure)" add other "${vsphere[@]}" --from-file login-wrong
says 0 "DC0" choices lab datacenter
for choice in datastore:LocalDS_0 resourcePool:DC0_C0/Resources "network:VM Network" "template:ubuntu-2404-kube-{version}  v1.35.2"; do
  says 0 "${choice#*:}" choices lab "${choice%%:*}" --set datacenter=DC0
done
cluster=(--set controlPlaneAddress=192.0.2.10 --set datastore=LocalDS_0 --set resourcePool=DC0_C0/Resources --set 'network=VM Network'
  --set 'template=ubuntu-2404-kube-{version}')
says 0 "nothing that was checked is missing" check lab "${cluster[@]}" "${version[@]}" --set datacenter=/DC0
says 3 '"Typo" is not among the datacenters' check lab "${cluster[@]}" "${version[@]}" --set datacenter=Typo
says 3 '"ubuntu-2404-kube-v1.34.1" is not among the templates' check lab "${cluster[@]}" --version v1.34.1 --set datacenter=DC0

# Certificates that only the account trusts.
(
  unset SSL_CERT_FILE
  says 0 "OpenStack accepts the credentials of secure" add secure --environment openstack --from-file clouds.yaml --set cloud=secure
  says 0 "OpenStack accepts the credentials of any" add any --environment openstack --from-file clouds.yaml --set cloud=any
  says 0 "Nutanix accepts the credentials of private" add private --environment nutanix --set prismCentral=127.0.0.1 \
    --set certificate=ignore --from-file login
  says 0 "SSL certificate problem" add unknown "${vsphere[@]}" --from-file login
  thumbprint=$(openssl x509 -in certificate.pem -noout -fingerprint -sha1)
  says 0 "VMware vSphere accepts the credentials of far" add far "${vsphere[@]}" --from-file login --set "thumbprint=${thumbprint#*=}"
  says 3 "has the thumbprint ${thumbprint#*=}, not 12:34" add near "${vsphere[@]}" --from-file login --set thumbprint=12:34
  # The certificate does not have this name.
  says 0 "accepts the credentials of other-name" add other-name --environment vsphere --set server=https://localhost:8989/ui --from-file login \
    --set "thumbprint=$(openssl x509 -in certificate.pem -noout -fingerprint -sha256 | tr A-F a-f)"
  says 0 "accepts the credentials of signed" add signed "${vsphere[@]}" --from-file login --set-file ca=certificate.pem
)

azure=(--environment azure --set subscriptionID=subscription)
says 0 "Azure accepts the credentials of blue" add blue "${azure[@]}" --from-file azure
says 3 "Azure refuses the credentials (status 401: Invalid client secret provided.)" add other "${azure[@]}" --from-file azure-wrong
says 0 "westeurope  West Europe" choices blue location
says 0 "Standard_D2s_v5  2 CPUs, 8 GiB" choices blue workerVMSize --set location=westeurope
says 3 "no access to such a subscription" add other --environment azure --set subscriptionID=other --from-file azure
says 3 "use one of v1.35.1, or your own image" check blue "${version[@]}" --set location=westeurope

google=(--environment gcp)
says 0 "Google Cloud accepts the credentials of search, but they lack permissions: compute.networks.create" \
  add search "${google[@]}" --from-file google
says 3 "Google Cloud refuses the credentials (status 400: Invalid JWT Signature.)" add other "${google[@]}" --from-file google-wrong
says 2 "the private key cannot be read" add other "${google[@]}" --from-file google-broken
says 0 "us-central1" choices search region
says 0 "n2-standard-2  2 CPUs, 8 GiB" choices search workerInstanceType --set region=europe-west3
says 0 "projects/project/global/images/kube-{version}  v1.35.2, v1.34.1" choices search image
says 3 "the network default has no Cloud NAT" check search "${version[@]}" --set region=europe-west3 --set network=default \
  --set 'image=projects/project/global/images/kube-{version}'

says 0 "MAAS accepts the credentials of rack" add rack --environment maas --from-file maas
says 3 "MAAS refuses the credentials (status 401: Authorization Error" add other --environment maas --from-file maas-wrong
says 0 "custom/kube-{version}  v1.35.2" choices rack image
says 0 "edge" choices rack resourcePool
says 0 "nothing that was checked is missing" check rack "${version[@]}" --set 'image=custom/kube-{version}'

nutanix=(--environment nutanix --set prismCentral=127.0.0.1)
says 0 "Nutanix accepts the credentials of prism" add prism "${nutanix[@]}" --from-file login
says 3 "Nutanix refuses the credentials (status 401: Authentication required.)" add other "${nutanix[@]}" --from-file login-wrong
says 0 "PE1" choices prism prismElement
says 0 "vlan0" choices prism subnet
says 0 "ubuntu-2404-kube-{version}  v1.35.2, v1.34.1" choices prism image
says 3 "PC has the version pc.2024.3" check prism "${version[@]}" --set controlPlaneAddress=192.0.2.10 --set prismElement=PE1 --set subnet=vlan0 \
  --set 'image=ubuntu-2404-kube-{version}'

says 4 "there is no account" check other
kill %1
wait %1 2>/dev/null || true
says 1 "VMware vSphere does not respond" choices lab datacenter
! grep -qa "$(key SecretAccessKey)\|password.*right" site/state.db || die "a credential is in the database in plain text"
