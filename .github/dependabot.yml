# Proposes dependency updates. See docs/internals/releasing.md.
version: 2

updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    commit-message:
      prefix: deps
    groups:
      # The coverage provider requires exactly the version of Vitest.
      vitest:
        patterns: [vitest, '@vitest/*']
      minor-and-patch:
        patterns: ['*']
        # Electron has its own pull request, so that no other update delays its security fixes.
        exclude-patterns: [electron, vitest, '@vitest/*']
        update-types: [minor, patch]
    ignore:
      # The types describe the oldest supported version of Node.
      - dependency-name: '@types/node'
        update-types: ['version-update:semver-major']

  - package-ecosystem: github-actions
    directories: [/, /.github/actions/setup]
    schedule:
      interval: monthly
    commit-message:
      prefix: ci
    groups:
      actions:
        patterns: ['*']
