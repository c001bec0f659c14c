title: Jekyll
baseurl: /blog
theme: minima
