worlds:
  plain:
    cluster_config: { nodes: 2 }
mutants:
  - id: default-threshold
    error: A missing threshold means two levels, which one general may reach alone.
    world: plain
    file: two-generals/index.ts
    find: 'options.enough === null ? rules.isCertain(heard) : heard >= options.enough'
    replace: heard > (options.enough ?? 1)
  - id: proposer-is-bound
    error: The general who proposed the attack makes it, whatever he has heard.
    world: plain
    file: two-generals/index.ts
    find: state.decision = isEnough ?
    replace: state.decision = isEnough || effects.self === effects.nodes[0] ?
