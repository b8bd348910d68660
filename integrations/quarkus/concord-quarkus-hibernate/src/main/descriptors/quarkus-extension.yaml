artifact: "io.concord:${project.artifactId}:${project.version}"
name: "${project.name}"
description: "${project.description}"
metadata:
  unlisted: true
