apiVersion: v2
name: bandera
description: A replicated cluster for feature flags, gradual releases and experiments
type: application
version: 0.5.0
appVersion: 0.5.0
kubeVersion: ">=1.30.0-0"
