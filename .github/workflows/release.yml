# Builds the site, the npm package and the command from a tag, and attaches them to a draft release.
# CONTRIBUTING.md has the steps before and after.
name: Release

on:
  push:
    tags: ["v*"]
  # A rehearsal: it builds everything, and drafts nothing.
  workflow_dispatch:

permissions:
  contents: read

env:
  # The version that the lints, size budgets and benchmarks were last checked with. A newer Clippy could fail a release.
  RUSTUP_TOOLCHAIN: 1.100.1

defaults:
  run:
    shell: bash

jobs:
  site:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          # The installation from Git reads the history.
          fetch-depth: 0
          persist-credentials: false
      - if: github.ref_type == 'tag'
        run: script/release notes "$GITHUB_REF_NAME"
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --no-self-update --component clippy,rustfmt
      - run: .ci/run
      - run: script/release site
      - run: script/test-install
      - uses: actions/upload-artifact@v7
        with:
          name: site
          path: target/release-files/*
          if-no-files-found: error

  command:
    strategy:
      fail-fast: false
      matrix:
        # script/third-party/notices.mjs lists the same platforms.
        # On Linux, the container's older glibc lets the binary run on more systems than the runner's would.
        include:
          - { os: ubuntu-24.04, container: "rust:1-bookworm" }
          - { os: ubuntu-24.04-arm, container: "rust:1-bookworm" }
          - { os: macos-latest }
          - { os: macos-15-intel }
          - { os: windows-latest }
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --no-self-update --profile minimal
      - run: script/release command
      - uses: actions/upload-artifact@v7
        with:
          name: command-${{ matrix.os }}
          path: target/release-files/*
          if-no-files-found: error

  draft:
    if: github.ref_type == 'tag'
    needs: [site, command]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          path: files
          merge-multiple: true
      - run: sha256sum -- * >../SHA256SUMS
        working-directory: files
      - run: |
          script/release notes "$GITHUB_REF_NAME" >notes.md
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file notes.md files/* SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
