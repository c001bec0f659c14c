# Builds the page and publishes it on GitHub Pages. To use it, copy it to .github/workflows/pages.yml;
# docs/hosting.md has the remaining steps.
name: Pages

on:
  # Manual runs only. To publish every change to main, add:
  # push:
  #   branches: [main]
  workflow_dispatch:

permissions:
  contents: read
  pages: write
  id-token: write

# One deployment at a time; a running one is never canceled.
concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      # Caches the tools that script/bootstrap installs.
      - uses: actions/cache@v6
        with:
          path: ~/.cache/paxos-playground
          key: tools-${{ runner.os }}-${{ hashFiles('script/setup/versions', 'script/bootstrap', 'script/setup/npm/**', 'script/setup/pip/*') }}
      - run: rustup update stable
      - id: pages
        uses: actions/configure-pages@v6
      - run: script/build
        env:
          # Link previews need absolute URLs.
          PAXOS_URL: ${{ steps.pages.outputs.base_url }}/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  publish:
    needs: build
    runs-on: ubuntu-latest
    environment:
      name: github-pages
      url: ${{ steps.published.outputs.page_url }}
    steps:
      - id: published
        uses: actions/deploy-pages@v5
