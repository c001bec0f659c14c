require('paxos-playground/hexo')(hexo);
