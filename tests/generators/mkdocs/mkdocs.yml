site_name: MkDocs
# Instant navigation follows only the links in the sitemap, which needs the full URL.
site_url: !ENV SITE_URL
theme:
  name: material
  font: false
  features: [navigation.instant, content.code.copy]
  palette:
    - scheme: default
      toggle: { icon: material/brightness-7, name: Switch to dark mode }
    - scheme: slate
      toggle: { icon: material/brightness-4, name: Switch to light mode }
extra_javascript: [paxos/markdown.js]
markdown_extensions:
  - pymdownx.tabbed: { alternate_style: true }
  - pymdownx.superfences:
      custom_fences:
        - { name: paxos, class: paxos, format: !!python/name:pymdownx.superfences.fence_code_format }
