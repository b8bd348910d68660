artifact: "io.concord:${project.artifactId}:${project.version}"
name: "${project.name}"
description: "${project.description}"
metadata:
  categories: [data]
  keywords: [cache, concord]
  config: [quarkus.concord.]
