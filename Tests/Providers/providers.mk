# Easel's objects against the infrastructure providers (see Tests/Providers/README.md). Included by the top-level Makefile.

.PHONY: template-test
template-test: portable ## Compare each environment's objects with its provider's template (TEMPLATES=DIR)
	@$(call install,python3-yaml)
	@EASEL=$(abspath $(PORTABLE))/easel $(PYTHON) Tests/Providers/templates.py $(abspath $(or $(TEMPLATES),$(error give TEMPLATES=DIR)))

.PHONY: provider-test
provider-test: portable ## Give Easel's objects to real providers and their webhooks (PROGRAMS=DIR, ENVIRONMENTS=azure for some)
	@$(call install,python3-yaml)
	@for environment in $(or $(ENVIRONMENTS),openstack nutanix azure); do \
	  EASEL=$(abspath $(PORTABLE))/easel $(LAB_DIR)/kube-test.sh $(PYTHON) Tests/Providers/providers.py \
	    $(abspath $(or $(PROGRAMS),$(error give PROGRAMS=DIR))) $$environment; \
	done
