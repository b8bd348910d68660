name: Set up
description: Installs the JDK and Node.js.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 17
        cache: maven
    - uses: actions/setup-node@v5
      with:
        node-version: 22
