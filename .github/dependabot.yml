version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    # Only patches share a pull request, because some tests need an older major or minor version on purpose.
    groups:
      patches:
        update-types: [patch]
  - package-ecosystem: npm
    directory: /clients/concord-console
    schedule:
      interval: weekly
    groups:
      console:
        update-types: [minor, patch]
  - package-ecosystem: pip
    directory: /site
    schedule:
      interval: weekly
    groups:
      site:
        patterns: ['*']
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/setup]
    schedule:
      interval: weekly
