# The lab: four real hosts on this machine (see Tests/Lab/README.md). Included by the top-level Makefile.
LAB_DIR := $(patsubst %/,%,$(dir $(lastword $(MAKEFILE_LIST))))

.PHONY: lab lab-down lab-status lab-build lab-selftest lab-test lab-test-short disaster-test upgrade-test lab-bench recovery-bench package-test kube-test account-test kube-bench

lab: ## Start the lab: four hosts with systemd, sshd and containerd
	@$(LAB_DIR)/lab.sh up

lab-down: ## Stop the lab and remove all that it made, except the cache
	@$(LAB_DIR)/lab.sh down

lab-status: ## Show the lab's hosts
	@$(LAB_DIR)/lab.sh status

lab-build: ## Build what the lab needs into its cache, start nothing
	@$(LAB_DIR)/lab.sh build

lab-selftest: ## Test the lab itself: reboot, isolation, clean end
	@$(LAB_DIR)/lab-selftest.sh

lab-test: build ## Drive Easel through create, scale, upgrade and delete on the lab's hosts
	@$(LAB_DIR)/lab-test.sh

lab-test-short: portable ## The phases of lab-test that CI runs, with the debug build
	@EASEL=$(abspath $(PORTABLE))/easel $(LAB_DIR)/lab-test.sh --short

disaster-test: build ## Cause each disaster of docs/recovery.md on the lab's hosts; check status, diagnosis, repair and data
	@$(call install,faketime)
	@$(LAB_DIR)/disaster-test.sh

.PHONY: health-test advice-test sweep-test box-scripts-test
health-test: build ## Break a cluster in ways that leave its nodes Ready; check status, diagnosis and repair
	@$(LAB_DIR)/health-test.sh

.PHONY: automation-test
automation-test: portable ## Rotate a key, move etcd and upgrade by hand, beside the automation (PHASES for some)
	@$(call install,sqlite3)
	@EASEL=$(abspath $(PORTABLE))/easel $(LAB_DIR)/automation-test.sh $(PHASES)

advice-test: build ## Check backups, and the advice in partitions and blocked drains, on the lab's hosts
	@$(LAB_DIR)/advice-test.sh

sweep-test: build ## Delete and damage each item that a create leaves, and repair it (SWEEP_BATCH=N at a time)
	@$(LAB_DIR)/sweep-test.sh

box-scripts-test: ## Run a box's scripts on loop devices with a software TPM
	@$(LAB_DIR)/box-scripts-test.sh

.PHONY: stick-test pack-test pack-bench
stick-test: build ## Bring a chart to the lab by stick, with the network cut, and see its pods run
	@$(LAB_DIR)/stick-test.sh

# $(call add_ons,PROGRAM) runs Python beside real API servers.
add_ons = EASEL=$(abspath $(1)) PYTHONDONTWRITEBYTECODE=1 $(LAB_DIR)/kube-test.sh python3

pack-test: build ## Compare every pack with Helm and kubectl on real API servers (MIRROR=DIR, see docs/packs.md)
	@$(call add_ons,bin/easel) Tests/AddOns/packs.py check $(abspath $(MIRROR))
	@$(call add_ons,bin/easel) Tests/AddOns/packs.py check $(abspath $(MIRROR)) calico-operator
	@for storage in aws-ebs azure-disk gcp-pd nutanix openstack-cinder vsphere; do \
	  $(call add_ons,bin/easel) Tests/AddOns/packs.py check $(abspath $(MIRROR)) cloud-provider-$${storage%-*} $$storage-csi || exit; \
	done

pack-bench: build ## Measure five large packs beside Helm, large profiles and large plans (MIRROR=DIR)
	@$(call add_ons,bin/easel) Tests/AddOns/packs.py bench $(abspath $(MIRROR))
	@$(call add_ons,bin/easel) Tests/AddOns/packs.py growth $(abspath $(MIRROR))

.PHONY: systems-test selinux-test security-test versions-test
systems-test: build ## Run a cluster on minimal hosts in two subnets that drop pod addresses, and restore it on a new host
	@$(LAB_DIR)/systems-test.sh

selinux-test: build ## Run a worker on an emulated Debian with SELinux enforcing, firewalld and NetworkManager
	@$(LAB_DIR)/selinux-test.sh

security-test: build ## Turn on encryption and hardening later, with settings for every component
	@$(LAB_DIR)/security-test.sh

versions-test: build ## Create and upgrade with programs that conda-forge lacks (PROGRAMS=DIR VERSIONS="1.34.3 1.35.6 1.36.3")
	@$(LAB_DIR)/versions-test.sh $(abspath $(PROGRAMS)) $(VERSIONS)

.PHONY: hosts-test
hosts-test: build ## Run a cluster on hosts with printing shells, lost+found, no default route and flapping links
	@$(LAB_DIR)/hosts-test.sh

kube-test: test-build ## Test the Kubernetes client, the cluster agent and moves against real API servers
	@$(LAB_DIR)/kube-test.sh true
	@$(MAKE) --jobs --keep-going --output-sync=none kube-test-clusters kube-test-servers

# These mostly wait, and each run has API servers of its own. The run before them installs what both need.
.PHONY: kube-test-clusters kube-test-servers
kube-test-clusters:
	@$(call tested,clusters,--no-parallel --filter 'RealClusterTests|KillTests|ChartTests',$(LAB_DIR)/kube-test.sh)

kube-test-servers:
	@$(call tested,servers,--filter ServerTests --skip ControllerModeServerTests,$(LAB_DIR)/kube-test.sh)
	@$(call tested,controller-mode,--filter ControllerModeServerTests,$(LAB_DIR)/kube-test.sh)
	@$(call add_ons,$(SCRATCH)/debug/easel) -m unittest discover --start-directory Tests/AddOns
	@$(MAKE) lives LIVES=4

.PHONY: move-sweep
move-sweep: test-build ## Kill a move at every step, with every simulated behaviour of a provider
	@$(call tested,move-sweep,--no-parallel --filter MoveKillTests,EASEL_FULL_SWEEP=1 $(LAB_DIR)/kube-test.sh)

account-test: build ## Test accounts against Keystone, simulated clouds and stand-ins
	@$(LAB_DIR)/account-test.sh $(CURDIR)/bin/easel

.PHONY: controller-test cloud-test
controller-test: portable ## Controller mode with real controllers on hosts that boot (PROGRAMS=DIR; PHASES=day-two for repairs)
	@for environment in $(or $(ENVIRONMENT),maas vsphere); do \
	  EASEL=$(abspath $(PORTABLE))/easel $(LAB_DIR)/controller-test.sh $$environment $(PHASES) || exit 1; done

cloud-test: build ## The same life in your own account, at your cost (ENVIRONMENT=aws; see Tests/Lab/controller/README.md)
	@$(LAB_DIR)/cloud-test.sh

kube-bench: build ## Measure the cluster agent, moves and many clusters in controller mode on real API servers
	@$(RELEASE) --product easel-bench
	@$(LAB_DIR)/kube-test.sh $(OPTIMIZED)/release/easel-bench cluster moves looks

lab-bench: bench-packages build ## Create clusters and copy content, by Easel and by hand on fresh hosts, and print the times (LAB_RUNS=3)
	@$(RELEASE) --product easel-bench
	@$(LAB_DIR)/lab-bench.sh $(OPTIMIZED)/release/easel-bench
	@$(MAKE) recovery-bench

recovery-bench: test-packages build ## Time the diagnosis and replacement of a dead host, and a restore, beside a join and a restore by hand
	@$(LAB_DIR)/recovery-bench.sh

.PHONY: dashboard-bench
dashboard-bench: test-packages build ## Time a crashing pod's way to the screen, and list 5,000 pods beside k9s
	@$(RELEASE) --product easel-bench
	@$(LAB_DIR)/dashboard-bench.sh $(OPTIMIZED)/release/easel-bench

.PHONY: health-bench
health-bench: test-packages build ## Time a cause's way to the screen and the check, and measure what polling costs a control plane
	@$(LAB_DIR)/health-bench.sh

upgrade-test: build ## Continue, with this build, a site that released builds have set up on the lab's hosts
	@$(LAB_DIR)/upgrade-test.sh

.PHONY: appliance-test appliance-test-short takeover-test appliance-bench invite-test
appliance-test: build ## Build, install, update and break boxes in virtual machines (PHASES="built installed" for some)
	@$(LAB_DIR)/appliance-test.sh $(PHASES)

appliance-test-short: build ## Build an image, install it with Trusted Boot, and start a site on the box
	@$(LAB_DIR)/appliance-test.sh $(or $(PHASES),built installed set_up)

takeover-test: build ## By keys in virtual machines: save to a stick, destroy the site's box, and take over on another
	@$(LAB_DIR)/takeover-test.sh $(PHASES)

appliance-bench: build ## Time a build beside mkosi and staging beside systemd-sysupdate, and measure an idle box's memory
	@$(LAB_DIR)/appliance-bench.sh

invite-test: build ## Let the lab's hosts register themselves, and run a cluster through their tunnels
	@$(LAB_DIR)/invite-test.sh

.PHONY: unattended-test unattended-bench
unattended-test: portable $(TOOLS)/monitoring/promtool ## Leave a site alone with failures, expiring certificates, new leases and a real Alertmanager
	@EASEL=$(abspath $(PORTABLE))/easel $(LAB_DIR)/unattended-test.sh $(PHASES)

unattended-bench: build $(TOOLS)/monitoring/promtool ## Time a failure's way to Alertmanager, and measure what an idle site costs
	@$(LAB_DIR)/unattended-bench.sh

# Unpacked instead of installed: Debian's packages would start their servers on this machine.
$(TOOLS)/monitoring/promtool: | packages
	@$(call install,dnsmasq-base)
	@mkdir -p $(@D); cd $(@D); apt-get update -qq; for package in rclone prometheus-alertmanager prometheus; do \
	  apt-get -qq -oAPT::Sandbox::User=root download $$package; \
	  dpkg-deb -x $${package}_*.deb .; rm $${package}_*.deb; done; mv usr/bin/* .

.PHONY: fleet-test
fleet-test: portable ## Upgrade three sites with one order: one connected, one behind NAT, one by stick
	@$(call install,tmux nftables)
	@EASEL=$(abspath $(PORTABLE))/easel $(LAB_DIR)/fleet-test.sh $(PHASES)

.PHONY: roles-test
roles-test: package ## Install the package on a lab host, and use it by ssh as viewer, operator and administrator
	@$(call install,tmux)
	@$(LAB_DIR)/roles-test.sh

.PHONY: settings-test
settings-test: build ## Give a cluster on the lab's hosts every setting, change them, and check their effect
	@$(LAB_DIR)/settings-test.sh

package-test: package binary-test ## Install the packages where nothing else is, and play a cluster's life there
	@$(LAB_DIR)/package-test.sh
