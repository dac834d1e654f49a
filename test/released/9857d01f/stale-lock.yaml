programs:
  shop:
    run: ./stale-lock.mjs
faults: [kill]
duration: 2s
