# The scenarios and their groups (see Tests/Scenarios/README.md). Included by the top-level Makefile.

# What the caller brings.
BROUGHT = $(foreach name,PROGRAMS MIRROR TEMPLATES,$(if $($(name)),$(name)=$(abspath $($(name)))))
BROUGHT += $(addprefix EASEL_TEST_CRDS=,$(abspath $(or $(EASEL_TEST_CRDS),$(wildcard ../shared/crds))))
# $(call play,SELECTION): SCENARIOS and PHASES replace a target's own selection.
play = $(BROUGHT) $(PYTHON) Tests/Runner/scenarios.py $(if $(MINUTES),--minutes $(MINUTES)) $(if $(SWEEP_ONLY),--unrecorded) $(OPTIONS) \
  $(foreach pattern,$(or $(SCENARIOS),$(PHASES),$(1)),'$(pattern)')

GROUPS := account adopt advice appliance arm64 automation conformance disaster fleet health hosts invite lab pack package roles security selinux
GROUPS += settings stick sweep systems takeover template unattended upgrade versions volumes edge
BENCHMARKS := appliance health recovery unattended volumes
.PHONY: scenarios scenario-packages tested lab-test-short appliance-test-short lab-selftest move-sweep controller-test provider-test dashboard-bench
.PHONY: $(GROUPS:%=%-test) $(BENCHMARKS:%=%-bench)

scenarios: package scenario-packages ## Play all scenarios (SCENARIOS="health lab/upgrade" for some, MINUTES=N at most); make GROUP-test plays a group
	@$(call play,)

$(GROUPS:%=%-test): %-test: package scenario-packages
	@$(call play,$*)

package-test: binary-test

arm64-test: cross

lab-test-short: override OPTIONS += --build debug --verbose
lab-test-short: portable scenario-packages ## Play the scenarios that CI plays, with the debug build
	@$(call play,short)

appliance-test-short: build scenario-packages
	@$(call play,short-boxes)

lab-selftest: build scenario-packages
	@$(call play,selftest)

move-sweep: build test-build scenario-packages
	@$(call play,moves)

controller-test: build scenario-packages
	@$(call play,$(or $(ENVIRONMENT),controller))

provider-test: build scenario-packages
	@$(call play,$(or $(ENVIRONMENTS:%=provider/%),provider))

$(BENCHMARKS:%=%-bench): %-bench: build scenario-packages
	@$(call play,Tests/Benchmarks/$*.sh)

dashboard-bench: build scenario-packages
	@$(RELEASE) --product easel-bench
	@$(call play,Tests/Benchmarks/dashboard.sh)

tested: lint-packages ## Write docs/tested.md from the scenarios and their results
	@$(PYTHON) Tests/Runner/report.py

scenario-packages:
	@$(call install,python3 shfmt sqlite3 tmux openssh-server)
