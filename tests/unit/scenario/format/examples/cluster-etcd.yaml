etcdVersion: 3.6.8
