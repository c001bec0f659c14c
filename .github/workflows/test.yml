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

env:
  # A newer Rust has new warnings. script/setup/versions names the same version.
  RUSTUP_TOOLCHAIN: 1.100.1

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --no-self-update --component clippy,rustfmt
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
          key: cargo-${{ runner.os }}-${{ env.RUSTUP_TOOLCHAIN }}-${{ hashFiles('Cargo.lock', 'Cargo.toml') }}
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots-of-failed-tests
          path: target/site-tests/*.png
          if-no-files-found: ignore
