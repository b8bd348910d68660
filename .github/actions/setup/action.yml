name: Set up
description: Installs the JDK, Node.js and the programs that the long tests need.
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
    - shell: bash
      run: |
        sudo apt-get update -q
        sudo apt-get install -qy --no-install-recommends nginx haproxy prometheus postgresql mariadb-server redis-server \
          podman runc netavark aardvark-dns catatonit iptables iproute2 debootstrap etcd-server
        "$CONDA/bin/conda" create -qy -p "$RUNNER_TEMP/consul" --override-channels -c conda-forge consul=1.7.3
        echo "$RUNNER_TEMP/consul/bin" >>"$GITHUB_PATH"
        "$CONDA/bin/conda" create -qy -p "$RUNNER_TEMP/containers" --override-channels -c conda-forge \
          docker-compose kubernetes-server=1.34 kubernetes-client=1.34 kubernetes-helm
        echo "$RUNNER_TEMP/containers/bin" >>"$GITHUB_PATH"
