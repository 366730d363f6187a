rate: 0.5 # the initial playback speed
poster: { moment: elected, plus: 5ms } # the time at which the page opens
focus: etcd/e1 # what is selected at that time
panels: [raft, network] # the stage shows one at a time
charts: [users, latency] # at most four, for the Kubernetes panel `charts`
lanes: [you, client, raft, log, net] # the rows of the timeline
moments:
  elected: { when: { leader: any } }
