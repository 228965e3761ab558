# Easel: everything is built, tested and run from here; .ci/run calls the same targets.
SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
.DEFAULT_GOAL := help
.DELETE_ON_ERROR:
MAKEFLAGS += --no-print-directory

ARCH      := $(shell uname -m)
SCRATCH   := .build
# SwiftPM locks its folder: with one of its own, a release builds beside the tests.
OPTIMIZED := $(SCRATCH)/optimized
# On a terminal SwiftPM adds a compiler flag for colour, so a piped build after one on a terminal would compile everything again.
# Debug information takes time, and no test reads it. For a debugger, use `swift build --scratch-path DIR`.
FLAGS     := --no-color-diagnostics -debug-info-format none
# A module is compiled in one piece, as each batch of its files would parse and specialize the same code again.
# With INCREMENTAL=1, the first build takes longer, and later ones compile only the files that a change affects.
BATCHES   := -driver-batch-size-limit 50
MODULES   := -whole-module-optimization -num-threads $(shell nproc) -disable-batch-mode -no-emit-module-separately-wmo
# Only a release has the compiler verify its own output. Tests/LinuxMain.swift makes the index unnecessary.
QUICK     := $(if $(INCREMENTAL),$(BATCHES),$(MODULES)) -Xfrontend -disable-llvm-verify -Xfrontend -sil-verify-none
SWIFTPM   := --scratch-path $(SCRATCH) $(FLAGS) --disable-index-store $(addprefix -Xswiftc ,$(QUICK))
STATIC    := .build/static-libraries
# The debug build, linked like a release: these programs run on hosts without Swift.
PORTABLE  := $(SCRATCH)/portable
SEEDS     ?= 20000
SEED      ?= 1
LIVES     ?= 15
LIFE      ?= 1
STATE     ?=
PARTS     ?=
TOOLS     := .build/tools
RESULTS   := .build/test-results
# Seconds that one test may take, including its wait for a processor.
TEST_TIMEOUT ?= 1200
# Without the variable, Python would set LC_CTYPE for the programs that it starts.
PYTHON    := env PYTHONCOERCECLOCALE=0 PYTHONDONTWRITEBYTECODE=1 /usr/bin/python3

# What the compiler needs, and what the tests drive.
BUILD_PACKAGES := ca-certificates git pkg-config binutils $(shell awk -F '\t' '/^[a-z]/ && $$2 != "-" { print $$2 }' packaging/libraries.tsv)
BENCH_PACKAGES := htop btop strace rsync
LINT_PACKAGES := shellcheck shfmt python3-venv
TEST_PACKAGES := bzip2 tmux openssh-server openssh-client sqlite3 procps iproute2 ncurses-term python3 libvterm-dev minisign tzdata e2fsprogs libfaketime $(LINT_PACKAGES)

# A test must not stop to be debugged, nor its output be coloured by where it runs.
export SWIFT_BACKTRACE := enable=no

.PHONY: help build package test test-units test-engine test-commands test-more-commands test-terminals lint format bench run soak lives texts docs clean packages test-packages bench-packages swift FORCE
.PHONY: cross release compare-packages portable release-test binary-test check check-skips test-build lint-packages

help: ## Show this list
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  %-16s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

run: portable ## Build without optimization and open the console (STATE=DIR for another site)
	@$(PORTABLE)/easel $(if $(STATE),--state '$(STATE)')

# The file `sources` beside the programs ties the results of scenarios to what was built.
portable: packages $(STATIC) ## Build .build/portable/easel and its agent from the objects that the tests use
	@sources=$$(packaging/hash-sources.sh); rm -f $(PORTABLE)/sources; \
	swift build $(SWIFTPM) --product easel; swift build $(SWIFTPM) --product easel-agent; \
	$(MAKE) $(PORTABLE)/easel $(PORTABLE)/easel-agent; echo $$sources >$(PORTABLE)/sources

$(PORTABLE)/easel: LINKAGE := -static-stdlib
$(PORTABLE)/easel-agent: LINKAGE := -static-executable
$(PORTABLE)/%: $(SCRATCH)/debug/% packaging/StaticRuntime.swift
	@mkdir -p $(@D)
	@swiftc $(LINKAGE) -use-ld=lld -parse-as-library packaging/StaticRuntime.swift @$<.product/Objects.LinkFileList -o $@ -L$(STATIC) \
	  -lncursesw -ltinfo -lssl -Xlinker --defsym=main=$(subst -,_,$*)_main -Xlinker --build-id=sha1 -Xlinker --gc-sections -Xlinker --strip-all

build: packages ## Build bin/easel and bin/easel-agent, in release
	@$(call install,python3)
	@sources=$$(packaging/hash-sources.sh); rm -f bin/sources; $(MAKE) bin/easel bin/easel-agent; echo $$sources >bin/sources

$(STATIC): packaging/libraries.tsv packaging/static-libraries.sh
	@packaging/static-libraries.sh $(ARCH) $@
	@touch $(STATIC)

# The same options for every product, so that they share their modules.
# Functions that are the same to the byte are kept once; nobody links against a program, so it exports nothing.
# SwiftPM and the compiler iterate over sets, whose order would otherwise differ in each process.
RELEASE := SWIFT_DETERMINISTIC_HASHING=1 swift build -c release --scratch-path $(OPTIMIZED) $(FLAGS) --static-swift-stdlib \
	-Xlinker -L$(CURDIR)/$(STATIC) -Xlinker --icf=safe -Xlinker --no-export-dynamic \
	-Xlinker -T$(CURDIR)/packaging/text-order.ld -Xlinker -T$(CURDIR)/packaging/no-module-hashes.ld

# SwiftPM does not notice upgraded libraries, so a product is linked again when Debian's packages have changed.
bin/easel bin/easel-agent: FORCE $(STATIC)
	@test $(OPTIMIZED)/release/$(@F) -nt /var/lib/dpkg/status || rm -f $(OPTIMIZED)/release/$(@F)
	@$(RELEASE) --product $(@F) -Xlinker -Map=$(abspath $(OPTIMIZED))/$(@F).map
	@$(call publish,$(OPTIMIZED)/release/$(@F),$@)

package: build ## Make a package for Debian and Ubuntu, and an archive for any Linux, in bin/
	@packaging/package.sh

cross: build ## Make the packages of x86-64 and arm64, each with the agents of both (needs root, and 6 GB in /var/cache/easel-cross)
	@$(call install,mmdebstrap curl)
	@packaging/cross.sh
	@packaging/package.sh

release: lint-packages ## Check the evidence, and write the signed packages of both architectures into dist/ (KEY=FILE, a secret key of minisign)
	@$(call install,git minisign)
	@packaging/release.sh '$(KEY)'

compare-packages: ## Build the packages of the last commit in two fresh clones, and compare them (WITH=package for only this architecture)
	@packaging/compare-packages.sh $(WITH)

# Strips a product into bin/ by rename, only when it is newer than what lies there, and records its libraries beside it.
define publish
if ! test $(2) -nt $(1) -a -s $(2).libraries; then mkdir -p bin; packaging/libraries.py --map $(OPTIMIZED)/$(notdir $(1)).map >$(2).libraries; \
  strip -o $(2).new $(1); mv -f $(2).new $(2); ls -l $(2) | awk '{print $$9, $$5}'; fi
endef

# Tests that drive processes and terminals mostly wait: they run one by one, in four rows. The others get the processors that these leave.
COMMANDS := CommandTests
ENGINE_PROCESSES := ^CommandTests\.EngineProcessTests
FIRST_COMMANDS := ^CommandTests\.[A-R]
TERMINALS := AgentTests|TerminalTests|TerminalCycleTests
# In one process, the unit tests leave a processor idle most of the time.
ENGINE := ^EngineTests|^PlansTests
# These suites walk hundreds of simulated histories, every key of every screen, or every verb with every role.
LONG := SoakTests|^EngineTests\.AdoptionTests|^ConsoleTests\.(HostileTests|KeySweepTests|ReadOnlyScenarios)|^CommandTests\.VerbTests

# The tests start the programs that lie beside them, thousands of times. The portable ones start in about half the time.
TESTS := $(PORTABLE)/easelPackageTests.xctest
test-build: test-packages
	@swift build --build-tests $(SWIFTPM)
	@$(MAKE) portable
	@ln -f $(SCRATCH)/debug/$(notdir $(TESTS)) $(TESTS)

check: test-build ## Build in debug and run the unit tests (FILTER=REGEX for any other choice of tests)
	@$(call tested,check,$(if $(FILTER),--filter '$(FILTER)',--skip 'BinaryTests|SoakTests|$(COMMANDS)|$(TERMINALS)'))

# The runner's tests need no program, so they get the processor that the build leaves idle.
test: test-packages ## Run the tests that need no lab, except those of test-long
	@$(MAKE) --jobs --keep-going --output-sync=none test-programs test-runner

.PHONY: test-programs test-runner test-long
test-programs: test-build
	@$(MAKE) test-commands test-more-commands test-engine-processes test-terminals test-units test-engine test-fleet

test-runner: test-packages
	@nice $(PYTHON) -m unittest discover --start-directory Tests/Runner

test-long: test-build ## Run the suites that take longest, on one processor
	@$(call tested,long,--no-parallel --filter '$(LONG)',nice)

test-units:
	@$(call tested,units,--skip 'BinaryTests|$(LONG)|$(COMMANDS)|$(TERMINALS)|$(ENGINE)',nice)

test-engine:
	@$(call tested,engine,--filter '$(ENGINE)' --skip '$(LONG)|$(COMMANDS)|$(TERMINALS)',nice)

.PHONY: test-fleet fleet-soak fleet-bench
FLEET_TESTS := EASEL=$(abspath $(PORTABLE))/easel $(PYTHON) -m unittest discover --buffer --start-directory Tests/Fleet

# Those that guard against harm. fleet-soak runs all.
test-fleet:
	@$(FLEET_TESTS) -k forged -k signer -k newest_report -k local_change -k deletes -k round_lacks \
		-k test_secrets -k cannot_start -k only_a_site -k 383e6d72

test-commands:
	@$(call tested,commands,--no-parallel --filter '$(FIRST_COMMANDS)' --skip '$(ENGINE_PROCESSES)')

.PHONY: test-engine-processes
test-engine-processes:
	@$(call tested,engine-processes,--no-parallel --filter '$(ENGINE_PROCESSES)')

test-more-commands:
	@$(call tested,more-commands,--no-parallel --filter '$(COMMANDS)' --skip '$(FIRST_COMMANDS)|$(LONG)')

test-terminals:
	@$(call tested,terminals,--no-parallel --filter '$(TERMINALS)')

# $(call tested,NAME,OPTIONS[,WRAPPER]) runs the tests that the options choose, each with a deadline; `swift test` would allow only one
# run at a time. Failures are repeated at the end.
define tested
NO_COLOR=1 PATH="$(CURDIR)/$(TOOLS):$$PATH" $(3) $(PYTHON) Tests/Runner/run_tests.py --timeout $(TEST_TIMEOUT) --events $(RESULTS)/$(1).jsonl \
  $(abspath $(TESTS)) --testing-library swift-testing $(2) 2>&1 | (trap '' INT TERM; tee $(SCRATCH)/$(1).log)
endef

binary-test: build test-build ## Check the size and the linkage of the release
	@$(call tested,binaries,--filter BinaryTests)

release-test: ## Run CI's stages, and all scenarios that have not passed on these sources (STAGES="lab sweep" for only those groups)
	@$(if $(STAGES),,.ci/run && $(MAKE) binary-test)
	@$(MAKE) scenarios SCENARIOS="$(STAGES)" OPTIONS="--missing $(OPTIONS)"

check-skips: ## After test, test-long and kube-test: fail if a test ran in none of them
	@$(PYTHON) Tests/Runner/check_skips.py .ci/expected-skips.txt $(RESULTS)/*.jsonl

lint: swift $(TOOLS)/lint/installed ## Check Swift's format, and scripts with shellcheck, ruff and mypy
	@swift format lint --parallel --strict --recursive Package.swift Sources Tests && echo "format: clean"
	@PATH="$(CURDIR)/$(TOOLS)/lint/bin:$$PATH" Tests/Lint/lint-scripts.sh

format: swift ## Format every Swift file
	@swift format --in-place --recursive Package.swift Sources Tests

bench: test-packages bench-packages build ## Measure engine, store, console and lab; prints tables (PARTS="engine store" for some)
	@$(RELEASE) --product easel-bench
	@$(OPTIMIZED)/release/easel-bench $(PARTS)
	@$(if $(PARTS),,$(MAKE) lab-bench)

soak: TEST_TIMEOUT = $$((1200 + 2 * $(SEEDS)))
soak: test-build ## Run the simulated disasters with SEEDS=N seeds, from SEED=N on
	@EASEL_SEEDS=$(SEEDS) EASEL_SEED=$(SEED) $(call tested,soak,--filter SoakTests)

fleet-soak: build scenario-packages ## Run all of Tests/Fleet, which loses, repeats and reorders exchanges with SEEDS=N seeds from SEED=N on
	@$(call play,fleet-soak)

fleet-bench: test-packages build ## Measure a fleet of 10,000 simulated sites over a real sshd, beside git alone
	@EASEL=$(abspath bin/easel) $(PYTHON) Tests/Fleet/bench.py

lives: TEST_TIMEOUT = $$((1200 + 30 * $(LIVES)))
lives: test-build ## Let LIVES=N clusters in controller mode live among faults, with the seeds from LIFE=N on
	@EASEL_LIVES=$(LIVES) EASEL_LIFE=$(LIFE) $(call tested,lives,--filter LifeTests)

texts: test-build ## Write assets/easel.pot, the list of the console's texts for translators, anew
	@EASEL_UPDATE_TEXTS=1 $(call tested,texts,--filter LanguageTests) >/dev/null && ls assets/easel.pot

docs: test-build tested ## Write the pages and pictures in docs/ that are made from the code
	@EASEL_UPDATE_DOCS=1 $(call tested,docs,--filter DocsTests) >/dev/null && ls docs

.PHONY: pictures
pictures: test-build ## Draw every page of the console into .build/pictures, in three sizes, dark and light, healthy and broken
	@rm -rf $(SCRATCH)/pictures
	@EASEL_PICTURES=$(abspath $(SCRATCH))/pictures $(call tested,pictures,--filter PictureTests)
	@ls $(SCRATCH)/pictures/*/index.html

clean: ## Remove what was built here
	@rm -rf .build bin

packages: swift
	@$(call install,$(BUILD_PACKAGES))

test-packages: packages $(TOOLS)/docker-registry
	@$(call install,$(TEST_PACKAGES))

lint-packages:
	@$(call install,$(LINT_PACKAGES))

$(TOOLS)/lint/installed: Tests/Lint/requirements.txt | lint-packages
	@$(PYTHON) -m venv --clear $(@D)
	@$(@D)/bin/pip install --quiet --disable-pip-version-check --requirement $<
	@touch $@

# Unpacked instead of installed: Debian's package would start a registry on this machine.
$(TOOLS)/docker-registry: | packages
	@mkdir -p $(@D); cd $(@D); download='apt-get -qq -oAPT::Sandbox::User=root download docker-registry'; \
	$$download || { apt-get update -qq; $$download; }; \
	dpkg-deb --fsys-tarfile docker-registry_*.deb | tar -x --strip-components=3 ./usr/bin/docker-registry; rm docker-registry_*.deb

bench-packages: packages
	@$(call install,$(BENCH_PACKAGES))

swift:
	@command -v swift >/dev/null || { echo "make: swift is not on the PATH: install the Swift 6.3 toolchain (swift.org/install)" >&2; exit 1; }

# Installs those Debian packages of a list that are not there yet.
define install
missing=; for package in $(1); do \
  dpkg-query -W -f '$${db:Status-Status}\n' $$package 2>/dev/null | grep -qx installed || missing="$$missing $$package"; done; \
if test -n "$$missing"; then \
  if test "$$(id -u)" != 0; then echo "make: missing packages; as root, run: apt-get install$$missing" >&2; exit 1; fi; \
  echo "installing:$$missing"; \
  export DEBIAN_FRONTEND=noninteractive; \
  apt-get update -qq && apt-get install -y -qq -o DPkg::Lock::Timeout=600 --no-install-recommends $$missing >/dev/null; fi
endef

-include Tests/Lab/lab.mk Tests/Scenarios/scenarios.mk
