name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.head_ref && github.ref || github.sha }}
  cancel-in-progress: true
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          # Tests build earlier releases from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      # The slice of the long part can reach tests with Podman or Kubernetes, which need root.
      - run: sudo -E env "PATH=$PATH" "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository" .ci/run
      # The later steps read the reports and Maven's repository, and do not run as root.
      - if: always()
        run: sudo chown -R "$USER" . ~/.m2
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: reports
          path: '**/target/*-reports'
