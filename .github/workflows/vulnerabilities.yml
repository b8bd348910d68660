name: Vulnerabilities
on:
  schedule:
    - cron: '41 4 * * 1'
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
jobs:
  scan:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
      security-events: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: ./mvnw package -DskipTests -pl deploy -am
      - id: scan
        uses: anchore/scan-action@v7
        with:
          sbom: deploy/target/concord/licences/components.cdx.json
          severity-cutoff: high
      # The findings appear under "Security", also if they have failed the scan.
      - if: ${{ !cancelled() && steps.scan.outputs.sarif != '' }}
        uses: github/codeql-action/upload-sarif@v4
        with:
          sarif_file: ${{ steps.scan.outputs.sarif }}
