cluster:
  nodes: 1
  images:
    shop:
      user: 1000 # a number or a name; runAsNonRoot checks it
      ports: [8080] # other ports refuse connections
      requires: [DB_HOST] # exits with 1 unless these variables are set
      logs: ["listening on {port}"] # printed at its start
      http: # other paths give 404
        /: "Hello from {host}"
        /healthz: { status: 503, body: busy }
    report:
      command: [sh, /report.sh] # the default command, which args replace
      env: { FORMAT: csv }
      files: { /report.sh: "echo writing $FORMAT; sleep 5" }
