name: Set up
description: Installs the JDK and Node.js.
inputs:
  java:
    description: The version of the JDK.
    default: '17'
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: ${{ inputs.java }}
        cache: maven
    - uses: actions/setup-node@v5
      with:
        node-version: 22
