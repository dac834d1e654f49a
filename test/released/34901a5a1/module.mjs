// A protocol whose first node announces its choice before that is on its disk.
export const protocol = {
  name: 'announcer',
  paper: 'none',
  durable: ['value'],
  takesPuts: false,
  start(durable, _options, effects) {
    if (effects.self === 'n1') effects.setTimer('choose', 100, 200);
    return { value: null, ...durable };
  },
  onTimer: {
    choose(state, effects) {
      state.value ??= effects.choose(1000);
      effects.persist({ barrier: false });
      for (const node of ['n2', 'n3']) effects.send(node, { type: 'Chosen', value: state.value });
    },
  },
  onMessage: {
    Chosen(state, _from, { value }) {
      state.value ??= value;
    },
  },
  onRequest() {},
  observe({ value }) {
    const decided = value === null ? 0 : 1;
    const progress = { decided, applied: decided, log: null, quorum: 2 };
    return { role: 'node', epoch: 0, leads: false, leader: null, ...progress };
  },
};

export const invariants = {
  'one value': (nodes) => new Set(nodes.flatMap(({ value }) => value ?? [])).size < 2,
};
