project = "Sphinx"
extensions = ["myst_parser"]
html_theme = "furo"

html_static_path = ["_static"]
exclude_patterns = ["_static"]
html_js_files = ["paxos/markdown.js"]
suppress_warnings = ["misc.highlighting_failure"]
