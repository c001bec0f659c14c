# Builds the page and publishes it on GitHub Pages. To use it, copy it to .github/workflows/pages.yml;
# docs/hosting.md says what else to do.
name: Pages

on:
  # By hand. For each change of the main branch, add:
  # push:
  #   branches: [main]
  workflow_dispatch:

permissions:
  contents: read
  pages: write
  id-token: write

# One at a time, and none is broken off halfway.
concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      # The tools that script/bootstrap installs, by their versions.
      - uses: actions/cache@v4
        with:
          path: ~/.cache/paxos-playground
          key: tools-${{ runner.os }}-${{ hashFiles('script/versions', 'script/bootstrap', 'script/npm/**', 'script/pip/*') }}
      - run: rustup update stable
      - run: script/build
      - uses: actions/configure-pages@v5
      - uses: actions/upload-pages-artifact@v3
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
        uses: actions/deploy-pages@v4
