# Scripts that print the same with real etcd and in the simulation. Each runs after `prelude`, in
# an empty folder. tools/differential/etcd/recordLoopback.ts records `prints` and `recordedWith`.
recordedWith: "etcd Version: 3.4.16"
prelude: |
  S=http
  url() { echo "$S://127.0.0.1:274${1}0"; }
  list() { for i in "$@"; do printf 'm%s=%s,' $i $(url $i); done | sed 's/,$//'; }
  start() {
    n=$1; shift
    etcd --name m$n --logger=zap --pre-vote --initial-cluster $(list 1 2 3) \
      --listen-peer-urls $(url $n) --initial-advertise-peer-urls $(url $n) \
      --listen-client-urls http://127.0.0.1:274${n}9 \
      --advertise-client-urls http://127.0.0.1:274${n}9 "$@" > $n.log 2>&1 &
    echo $! > $n.pid
  }
  stop() { kill -9 $(cat $1.pid); sleep 1; }
  ctl() { n=$1; shift; etcdctl --endpoints 127.0.0.1:274${n}9 --command-timeout 2s "$@" 2>&1 | grep -v '^{'; }
  said() { grep -oE -- "$2" $1.log | head -1; }
  fatal() { sleep 2; grep -v '"warn"' $1.log | tr -d '\\' | grep -oE -- "$2" | head -1; }
  idOf() { ctl 1 member list | grep $(url $1) | cut -d, -f1; }
  hideId() { sed -E 's/Member +[0-9a-f]+/Member ID/'; }
cases:
  - name: three found a cluster, lose a member and restart
    script: |
      start 1; sleep 4
      said 1 '[0-9a-f]+ is starting a new election at term 1'
      said 1 '[0-9a-f]+ became pre-candidate at term 1'
      ctl 1 put a 0
      said 1 'dial tcp 127.0.0.1:27420: connect: connection refused'
      start 2; sleep 5; ctl 1 put a 1; ctl 2 member list
      start 3; sleep 3; ctl 3 get a
      ctl 3 endpoint status --cluster | cut -d, -f1,2
      stop 1; sleep 4; ctl 2 put a 2
      ctl 2 endpoint health --cluster | cut -d' ' -f1-3 | sort
      stop 2; stop 3; start 1; start 3 --initial-cluster-token ignored; sleep 5; ctl 1 get a
    prints: |
      f9e28609bcc7e92a is starting a new election at term 1
      f9e28609bcc7e92a became pre-candidate at term 1
      Error: context deadline exceeded
      dial tcp 127.0.0.1:27420: connect: connection refused
      OK
      5179bd46cee7cbb2, started, m2, http://127.0.0.1:27420, http://127.0.0.1:27429, false
      d0dc0bdecc3d88ad, started, m3, http://127.0.0.1:27430, , false
      f9e28609bcc7e92a, started, m1, http://127.0.0.1:27410, http://127.0.0.1:27419, false
      a
      1
      http://127.0.0.1:27429, 5179bd46cee7cbb2
      http://127.0.0.1:27439, d0dc0bdecc3d88ad
      http://127.0.0.1:27419, f9e28609bcc7e92a
      OK
      Error: unhealthy cluster
      http://127.0.0.1:27419 is unhealthy:
      http://127.0.0.1:27429 is healthy:
      http://127.0.0.1:27439 is healthy:
      a
      2
  - name: another token, and its data folder after the flag is repaired
    script: |
      start 1; start 2 --initial-cluster-token other; sleep 3
      said 2 'request sent was ignored by remote peer due to cluster ID mismatch'
      said 1 'request cluster ID mismatch'
      said 1 '"local-member-cluster-id":"[0-9a-f]+"'; said 1 '"remote-peer-cluster-id":"[0-9a-f]+"'
      stop 2; start 2; sleep 3; said 2 'cluster ID mismatch'; ctl 1 put a 1
      stop 2; rm -r m2.etcd; start 2; sleep 5; ctl 2 put a 1
    prints: |
      request sent was ignored by remote peer due to cluster ID mismatch
      request cluster ID mismatch
      "local-member-cluster-id":"d8ca6c45cc89bbc4"
      "remote-peer-cluster-id":"3975f1484f3c3e14"
      cluster ID mismatch
      Error: context deadline exceeded
      OK
  - name: another member list, and the same list in another order
    script: |
      start 1; start 2 --initial-cluster $(list 1 2); sleep 3
      said 2 'cluster ID mismatch'; said 2 '"local-member-cluster-id":"[0-9a-f]+"'
      start 3 --initial-cluster $(list 3 2 1); sleep 5; ctl 3 put a 1; ctl 2 get a
    prints: |
      cluster ID mismatch
      "local-member-cluster-id":"45d62ce78be10b"
      OK
      Error: context deadline exceeded
  - name: the data folder of a cluster of one, and a lost folder
    script: |
      start 3 --initial-cluster $(list 3); sleep 3; ctl 3 put a old; stop 3
      start 1; start 2; sleep 5; start 3; sleep 9
      ctl 1 put a new; ctl 3 get a; ctl 3 member list; said 3 'request cluster ID mismatch'
      stop 2; rm -r m2.etcd; start 2; fatal 2 'member [0-9a-f]+ has already been bootstrapped'
    prints: |
      OK
      OK
      a
      old
      d0dc0bdecc3d88ad, started, m3, http://127.0.0.1:27430, http://127.0.0.1:27439, false
      request cluster ID mismatch
      member 5179bd46cee7cbb2 has already been bootstrapped
  - name: wrong flags
    script: |
      start 1 --name x; fatal 1 "couldn't find.*configuration"
      start 1 --initial-advertise-peer-urls $(url 4); fatal 1 '--initial-cluster has [^(]*0'
      start 1 --initial-cluster $(list 1),m2=$(url 1); fatal 1 'initial cluster m.*duplicate url'
      start 1 --initial-cluster m1=http://127.0.0.1; fatal 1 'error setting up.*127.0.0.1'
      start 1 --initial-cluster-state existing; fatal 1 'cannot fetch[^"]*'
      start 1; sleep 2
      start 2 --listen-peer-urls $(url 1); fatal 2 'listen tcp[^"]*'
      start 2 --initial-cluster-state existing; fatal 2 'incompatible with[^"]*'
    prints: |
      couldn't find local name "x" in the initial cluster configuration
      --initial-cluster has m1=http://127.0.0.1:27410 but missing from --initial-advertise-peer-urls=http://127.0.0.1:27440
      initial cluster m1=http://127.0.0.1:27410,m2=http://127.0.0.1:27410 has duplicate url
      error setting up initial cluster: URL address does not have the form "host:port": http://127.0.0.1
      cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs
      listen tcp 127.0.0.1:27410: bind: address already in use
      incompatible with current running cluster
  - name: a second member is added
    script: |
      start 1 --initial-cluster $(list 1); sleep 3; ctl 1 put a 1
      join() { start 2 --initial-cluster-state existing --initial-cluster $(list "$@"); }
      join 1 2; fatal 2 'error validating[^"]*'
      ctl 1 member add x --peer-urls $(url 1)
      ctl 1 member add m2 --peer-urls $(url 2) > added
      grep -v CLUSTER= added | hideId; grep CLUSTER= added | cut -d'"' -f2 | tr , '\n' | sort
      sleep 3; ctl 1 put b 1
      start 3 --initial-cluster-state existing --initial-cluster $(list 1 3)
      fatal 3 'PeerURLs: no match found for existing member'
      start 2 --initial-cluster $(list 1 2); sleep 3; said 2 'cluster ID mismatch'
      stop 2; rm -r m2.etcd; join 1 2; sleep 9; ctl 2 get a; ctl 2 member list | cut -d, -f2- | sort
    prints: |
      OK
      error validating peerURLs {ClusterID:bc928b767300f789 Members:[&{ID:f9e28609bcc7e92a RaftAttributes:{PeerURLs:[http://127.0.0.1:27410] IsLearner:false} Attributes:{Name:m1 ClientURLs:[http://127.0.0.1:27419]}}] RemovedMemberIDs:[]}: member count is unequal
      Error: etcdserver: Peer URLs already exists
      Member ID added to cluster bc928b767300f789

      ETCD_NAME="m2"
      ETCD_INITIAL_ADVERTISE_PEER_URLS="http://127.0.0.1:27420"
      ETCD_INITIAL_CLUSTER_STATE="existing"
      m1=http://127.0.0.1:27410
      m2=http://127.0.0.1:27420
      Error: context deadline exceeded
      PeerURLs: no match found for existing member
      cluster ID mismatch
      a
      1
       started, m1, http://127.0.0.1:27410, http://127.0.0.1:27419, false
       started, m2, http://127.0.0.1:27420, http://127.0.0.1:27429, false
  - name: a learner is promoted and removed
    script: |
      start 1 --initial-cluster $(list 1); sleep 3
      ctl 1 member add m2 --learner --peer-urls $(url 2) > added; ctl 1 put a 1
      ctl 1 member list | cut -d, -f2- | sort; ctl 1 member promote $(idOf 2)
      start 2 --initial-cluster-state existing --initial-cluster $(list 1 2); sleep 8
      ctl 1 member promote $(idOf 2) | hideId; sleep 1; ctl 2 get a
      ctl 1 member remove $(idOf 2) | hideId; wait $(cat 2.pid); echo exit $?
      said 2 'the member has been permanently removed from the cluster'; ctl 1 put a 2
    prints: |
      OK
       started, m1, http://127.0.0.1:27410, http://127.0.0.1:27419, false
       unstarted, , http://127.0.0.1:27420, , true
      Error: etcdserver: can only promote a learner member which is in sync with leader
      Member ID promoted in cluster bc928b767300f789
      a
      1
      Member ID removed from cluster bc928b767300f789
      exit 0
      the member has been permanently removed from the cluster
      OK
  - name: a learner that is updated can no longer be promoted
    script: |
      start 1 --initial-cluster $(list 1); sleep 3
      ctl 1 member add m2 --learner --peer-urls $(url 4) > added; ctl 1 put a 1
      ctl 1 member update $(idOf 4) --peer-urls $(url 1)
      ctl 1 member update $(idOf 4) --peer-urls $(url 2) | hideId
      ctl 1 member list | cut -d, -f2- | sort; ctl 1 member promote $(idOf 2)
      start 2 --initial-cluster-state existing --initial-cluster $(list 1 2); sleep 8
      ctl 1 member promote $(idOf 2) | hideId; sleep 1; ctl 2 get a
      ctl 1 member remove $(idOf 2) | hideId; wait $(cat 2.pid); echo exit $?
      said 2 'the member has been permanently removed from the cluster'; ctl 1 put a 2
    prints: |
      OK
      Error: etcdserver: Peer URLs already exists
      Member ID updated in cluster bc928b767300f789
       started, m1, http://127.0.0.1:27410, http://127.0.0.1:27419, false
       unstarted, , http://127.0.0.1:27420, , false
      Error: etcdserver: can only promote a learner member which is in sync with leader
      Error: etcdserver: can only promote a learner member
      a
      1
      Member ID removed from cluster bc928b767300f789
      exit 0
      the member has been permanently removed from the cluster
      OK
  - name: one direction is enough for two peers
    script: |
      start 1; start 2 --listen-peer-urls $(url 4); sleep 9; ctl 2 put a 1
      said 1 'dial tcp 127.0.0.1:27420: connect: connection refused'
    prints: |
      OK
      dial tcp 127.0.0.1:27420: connect: connection refused
  - name: peer certificates of another CA, and for another address
    script: |
      S=https
      for ca in ca other; do
        openssl req -x509 -newkey rsa:2048 -nodes -keyout $ca.key -out $ca.crt -subj /CN=$ca
      done
      secure() {
        echo subjectAltName=IP:$3 > $1.ext
        openssl req -new -newkey rsa:2048 -nodes -keyout $1.key -out $1.csr -subj /CN=m$1
        openssl x509 -req -in $1.csr -CA $2.crt -CAkey $2.key -CAcreateserial -extfile $1.ext -out $1.crt
        start $1 --peer-cert-file $1.crt --peer-key-file $1.key --peer-trusted-ca-file ca.crt --peer-client-cert-auth
      }
      secure 1 ca 127.0.0.1; secure 2 other 127.0.0.1; secure 3 ca 127.0.0.9; sleep 7
      grep 'rejected connection' 1.log | grep -oE 'x509[^"]*' | sort -u
      grep 'prober detected' 1.log | grep -oE 'x509[^"]*' | sort -u
      said 2 'remote error: tls: bad certificate'; ctl 1 put a 1
      stop 2; secure 2 ca 127.0.0.1; sleep 5; ctl 2 put a 1
    prints: |
      x509: certificate is valid for 127.0.0.9, not 127.0.0.1
      x509: certificate signed by unknown authority
      x509: certificate is valid for 127.0.0.9, not 127.0.0.1
      x509: certificate signed by unknown authority
      remote error: tls: bad certificate
      Error: context deadline exceeded
      OK
