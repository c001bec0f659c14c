name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          # script/test reads the history.
          fetch-depth: 0
          persist-credentials: false
      - id: rust
        run: |
          rustup update stable
          echo "version=$(rustc --version | cut -d' ' -f2)" >>"$GITHUB_OUTPUT"
      # Caches the tools that script/bootstrap installs.
      - uses: actions/cache@v6
        with:
          path: ~/.cache/paxos-playground
          key: test-tools-${{ runner.os }}-${{ hashFiles('script/setup/versions', 'script/bootstrap', 'script/setup/npm/**', 'script/setup/pip/*') }}
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cargo/registry
            target
          key: cargo-${{ runner.os }}-${{ steps.rust.outputs.version }}-${{ hashFiles('Cargo.lock', 'Cargo.toml') }}
      - run: script/test
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots-of-failed-tests
          path: target/site-tests/*.png
          if-no-files-found: ignore
