url: https://example.org/blog
root: /blog/
theme: plain
