project:
  type: website
  resources: [paxos]
website:
  navbar:
    left: [index.qmd, second.qmd]
format:
  html:
    theme: { light: flatly, dark: darkly }
    include-in-header:
      text: <script defer src="/paxos/markdown.js"></script>
