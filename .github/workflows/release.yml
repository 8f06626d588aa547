# Builds the installers. A version tag also creates a draft release. See docs/internals/releasing.md.
name: Release

on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  package:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - name: Check that the tag matches package.json
        if: github.ref_type == 'tag'
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - name: Test and build the npm package
        run: |
          npm run check
          npm test
          npm test -- --slow --project=unit --project=dom --project=smoke
          mkdir -p release
          npm pack --pack-destination release
      - uses: actions/upload-artifact@v6
        with:
          name: npm
          if-no-files-found: error
          path: release/muster-*.tgz

  build:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15, macos-15-intel, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - name: Install rpmbuild and a display
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo apt-get install -y rpm xvfb
          Xvfb :99 -screen 0 1600x1000x24 -nolisten tcp >/dev/null 2>&1 &
          echo DISPLAY=:99 >>"$GITHUB_ENV"
      - name: Build the installers
        env:
          MUSTER_HOMEPAGE: ${{ github.server_url }}/${{ github.repository }}
          CSC_LINK: ${{ runner.os == 'macOS' && secrets.MAC_CSC_LINK || '' }}
          CSC_KEY_PASSWORD: ${{ runner.os == 'macOS' && secrets.MAC_CSC_KEY_PASSWORD || '' }}
          APPLE_ID: ${{ runner.os == 'macOS' && secrets.APPLE_ID || '' }}
          APPLE_APP_SPECIFIC_PASSWORD: ${{ runner.os == 'macOS' && secrets.APPLE_APP_SPECIFIC_PASSWORD || '' }}
          APPLE_TEAM_ID: ${{ runner.os == 'macOS' && secrets.APPLE_TEAM_ID || '' }}
          WIN_CSC_LINK: ${{ runner.os == 'Windows' && secrets.WIN_CSC_LINK || '' }}
          WIN_CSC_KEY_PASSWORD: ${{ runner.os == 'Windows' && secrets.WIN_CSC_KEY_PASSWORD || '' }}
        run: |
          # A missing secret is an empty string, which electron-builder would take for a certificate path.
          [[ -n "$CSC_LINK" ]] || unset CSC_LINK CSC_KEY_PASSWORD
          [[ -n "$WIN_CSC_LINK" ]] || unset WIN_CSC_LINK WIN_CSC_KEY_PASSWORD
          npm run dist || { cat release/*.log; exit 1; }
      - uses: actions/upload-artifact@v6
        with:
          name: ${{ matrix.os }}
          if-no-files-found: error
          path: |
            release/Muster-*
            !release/*.blockmap
      - uses: ./.github/actions/packaged-drill

  release:
    # A platform that has failed does not hold back the installers of the others.
    if: ${{ !cancelled() && github.ref_type == 'tag' && needs.package.result == 'success' }}
    needs: [package, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          merge-multiple: true
      - name: Write checksums and create a draft release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          BUILDS: ${{ needs.build.result }}
          RUN_URL: ${{ github.server_url }}/${{ github.repository }}/actions/runs/${{ github.run_id }}
        run: |
          sha256sum -- [Mm]uster-* >SHA256SUMS
          notes=
          if [[ $BUILDS != success ]]; then
            notes="**An installer is missing or has failed its drill. Check $RUN_URL before you publish.**"
          fi
          # If the failed jobs are run again, the draft exists already.
          if gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            test "$(gh release view "$GITHUB_REF_NAME" --json isDraft --jq .isDraft)" = true
            gh release upload "$GITHUB_REF_NAME" --clobber ./*
          else
            gh release create "$GITHUB_REF_NAME" --draft --verify-tag --generate-notes --notes "$notes" ./*
          fi
