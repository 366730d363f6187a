cluster: { nodes: 3 }
kubeVersion: 1.37.0 # the release whose behavior and messages apply; 1.18 or later, default 1.34.9
featureGates: { DynamicResourceAllocation: false } # only gates that Orrery models
start: 2026-01-05T09:00:00Z # the date and time at which the run starts
