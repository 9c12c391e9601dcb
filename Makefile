# One command per intent. `make` alone prints them.
SHELL := /bin/bash
.DEFAULT_GOAL := help

.PHONY: help up serve down test test-system test-unit test-integration test-e2e test-one test-nightly simulate coverage images dist test-dist bench crds docs format clean

help: ## Print this help
	@awk -F ':.*## ' '/^[a-z0-9-]+:.*## / { printf "  make %-16s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

up: ## Start the local cluster with an example table, in the background; REGIONS=2 starts two that share a table
	@build/local-cluster up $(REGIONS)

serve: ## Run the standalone server with an example table, in the foreground; ARGS replaces its options
	@build/serve $(ARGS)

down: ## Stop the local clusters; their data stays in .tepui
	@build/local-cluster down

test: ## Run the static checks and the tests that need only a JDK
	@build/test default

test-system: ## Install third-party tools and run the tests that need them, the images or root
	@build/test system

test-unit: ## Run the unit tests, without format and style checks
	@build/test unit

test-integration: ## Run the integration tests of the storage node
	@build/test integration

test-e2e: ## Run the end-to-end tests
	@build/test e2e

test-one: ## Run one test class or method: T=RouterTest or T='RouterTest#shouldX'
	@build/test one

test-nightly: ## Run all tests, including the slow ones, with a fresh seed; takes hours
	@build/test nightly

simulate: ## Simulate whole pools under faults for MINUTES=1, or repeat one run with SEED=…
	@build/simulate "$(SEED)" "$(MINUTES)" "$(WITHOUT)"

coverage: ## Run the unit and integration tests, and write target/site/jacoco/index.html in each module
	@build/test coverage

images: ## Build the container images: tarballs and bills of materials in images/target/images
	@BASE_IMAGE=$$(build/base-image) build/mvn-with-progress target/images.log -Dquick -Dimages -Dmaven.test.skip -pl images -am package
	@ls images/target/images/*

dist: ## Build the release files in dist/; VERSION=1.2.3, REGISTRY=registry.example.com and PROJECT_URL are optional
	@build/dist

test-dist: ## Install and use the release files in dist/; PARTS selects from checksums, archives, maven and kubernetes
	@build/test-dist $(PARTS)

bench: ## Run the benchmarks (under half an hour); SIZE=manual (the figures of the manual), peers (against etcd, under 20 minutes), variants (against the builds or settings in VARIANTS), targets (under 18 minutes), isolation (under 20 minutes), disks (against PostgreSQL), groups, flat, cells, tables, tenants, data, transactions, deliveries, sinks, freshness, backups, jobs and copies (whole tables, against PostgreSQL), bulk, security, global, dax, vectors, graph or control-plane
	@build/bench $(SIZE)

crds: ## Generate the custom resource definitions in crds/ and the chart from the Java model
	@build/mvn -q -pl crds -am test -Dsurefire.failIfNoSpecifiedTests=false -Dtest=CommittedCrdsTest -Dcrds.update=true

docs: ## Generate the reference pages in docs/reference from the code, and the charts in docs/charts
	@build/mvn -q -Dquick -pl storage-node,operator,e2e -am test -Dtest='*ReferenceTest' -Ddocs.update=true \
		-Dsurefire.failIfNoSpecifiedTests=false

format: ## Format the Java code
	@build/mvn -q -Dimages spotless:apply

clean: ## Remove what the build made; keeps the local cluster's data
	@build/mvn -q -Dimages clean
	@rm -rf dist
