# The lab: four real hosts on this machine (see Tests/Lab/README.md), and the tests beside real API servers. Included by the top-level Makefile.
LAB_DIR := Tests/Lab

.PHONY: lab lab-down lab-status lab-build kube-test kube-test-clusters kube-test-servers move-sweep-tests box-scripts-test cloud-test
.PHONY: lab-bench kube-bench pack-bench

lab: ## Start the lab: four hosts with systemd, sshd and containerd
	@$(LAB_DIR)/lab.sh up

lab-down: ## Stop the lab and remove all that it made, except the cache
	@$(LAB_DIR)/lab.sh down

lab-status: ## Show the lab's hosts
	@$(LAB_DIR)/lab.sh status

lab-build: ## Build what the lab needs into its cache, start nothing
	@$(LAB_DIR)/lab.sh build

box-scripts-test: ## Run a box's scripts on loop devices with a software TPM
	@$(LAB_DIR)/box-scripts-test.sh

# $(call add_ons,PROGRAM) runs Python beside real API servers.
add_ons = EASEL=$(abspath $(1)) PYTHONDONTWRITEBYTECODE=1 $(LAB_DIR)/kube-test.sh python3

kube-test: test-build ## Test the Kubernetes client, the cluster agent and moves against real API servers
	@$(LAB_DIR)/kube-test.sh true
	@$(MAKE) --jobs --keep-going --output-sync=none kube-test-clusters kube-test-servers

# These mostly wait, and each run has API servers of its own. The run before them installs what both need.
kube-test-clusters:
	@$(call tested,clusters,--no-parallel --filter 'RealClusterTests|KillTests|ChartTests',$(LAB_DIR)/kube-test.sh)

kube-test-servers:
	@$(call tested,servers,--filter ServerTests --skip ControllerModeServerTests,$(LAB_DIR)/kube-test.sh)
	@$(call tested,controller-mode,--filter ControllerModeServerTests,$(LAB_DIR)/kube-test.sh)
	@$(call add_ons,$(PORTABLE)/easel) -m unittest discover --start-directory Tests/AddOns
	@$(MAKE) lives LIVES=4

# Without Cluster API's definitions these tests are skipped, which must not count as a pass of their scenario.
move-sweep-tests: TEST_TIMEOUT = 3600
move-sweep-tests: test-build
	@$(call tested,move-sweep,--no-parallel --filter MoveKillTests,EASEL_FULL_SWEEP=1 $(LAB_DIR)/kube-test.sh)
	@$(PYTHON) Tests/Runner/check_skips.py /dev/null $(RESULTS)/move-sweep.jsonl

cloud-test: build ## A cluster's life in controller mode in your own account, at your cost (ENVIRONMENT=aws; see Tests/Lab/controller/README.md)
	@$(LAB_DIR)/cloud-test.sh

pack-bench: build ## Measure five large packs beside Helm, large profiles and large plans (MIRROR=DIR)
	@$(call add_ons,bin/easel) Tests/AddOns/packs.py bench $(abspath $(MIRROR))
	@$(call add_ons,bin/easel) Tests/AddOns/packs.py growth $(abspath $(MIRROR))

kube-bench: build ## Measure the cluster agent, moves and many clusters in controller mode on real API servers
	@$(RELEASE) --product easel-bench
	@$(LAB_DIR)/kube-test.sh $(OPTIMIZED)/release/easel-bench cluster moves looks

lab-bench: bench-packages build ## Create clusters and copy content, by Easel and by hand on fresh hosts, and print the times (LAB_RUNS=3)
	@$(RELEASE) --product easel-bench
	@$(LAB_DIR)/lab-bench.sh $(OPTIMIZED)/release/easel-bench
	@$(MAKE) recovery-bench
