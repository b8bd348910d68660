apiVersion: v2
name: concord
description: A strongly consistent, replicated key-value store
type: application
version: 0.1.0-SNAPSHOT
appVersion: 0.1.0-SNAPSHOT
kubeVersion: ">=1.27.0-0"
