# Checks the locked dependencies for known vulnerabilities.
name: Audit

on:
  pull_request:
    paths: [package.json, package-lock.json]
  schedule:
    - cron: '47 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  audit:
    name: npm audit
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: '24'
      # Electron and the bundled libraries are devDependencies, so an audit without those would miss them.
      - run: npm audit --package-lock-only --include=dev --include=optional --audit-level=moderate
