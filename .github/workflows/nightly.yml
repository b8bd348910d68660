name: Long tests
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      groups: ${{ steps.list.outputs.groups }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        run: echo "groups=$(.ci/long | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"
  test:
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        group: ${{ fromJSON(needs.list.outputs.groups) }}
    steps:
      - uses: actions/checkout@v5
        with:
          # Tests build earlier releases from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      # Each night has a new seed. A second attempt of a run keeps it.
      # The installation of programs, and the groups containers and kubernetes, need root.
      - run: sudo -E env "PATH=$PATH:$CONDA/condabin" "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository" .ci/long ${{ matrix.group }} -Drandom.seed=${{ github.run_id }}
        timeout-minutes: 45
      # The later steps read the reports and Maven's repository, and do not run as root.
      - if: always()
        run: sudo chown -R "$USER" . ~/.m2
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: reports-${{ matrix.group }}
          path: |
            **/target/*-reports
            .mvn/verify.log
          include-hidden-files: true
