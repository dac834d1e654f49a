// The handlers of paxos.mjs as a module for Schism.
import { agreement } from 'schism/engine';
import { z } from 'zod';
import { DECIDED, paxos } from './paxos.mjs';

const protocol = paxos({ bug: Number(process.env.BUG), proposers: Number(process.env.PROPOSERS) });

export const entry = {
  name: 'paxos',
  description: 'Paxos for one value',
  create: () => protocol,
  optionsSchema: z.object({}),
  options: () => ({}),
  invariants: [agreement((state) => [state.phase === DECIDED ? state.value : null])],
  mutants: [],
  consistency: 'eventual',
  exhaustion: () => ({ symmetric: false, timers: { propose: 5 } }),
};
