/** `consensus/locks` catches each mutant of the chains, in a run that the right class passes. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect } from 'vitest';
import { schedules } from '../../../sim/frontends/property/index.ts';
import { temporaryFolder } from '../../cli/harness.ts';
import { runsToFind } from '../../helpers/finds.ts';
import { unfolded } from '../../helpers/shown.ts';
import { slow } from '../../helpers/slow.ts';
import { classProject } from '../project.ts';
import { CHAINS, clusterOf, type Chain } from './cluster.ts';
import { MUTANTS, writeCopy, type Edit } from './mutants.ts';
import { LOCKS_NAMED } from './scripted.ts';

const { folder, run } = classProject();

/** What the network or a faulty leader does, so that locked replicas meet other proposals. */
const HOSTILE: Record<Chain, { readonly edit: Edit; readonly crash: object }> = {
  // Only n3 locks in round 0, and only n4 in round 1. In round 2, n3 proposes its value again.
  tendermint: {
    edit: [
      'const { type, height, round } = statement;',
      `const { type, height, round } = statement;
      if (type === 'proposal' && round === 0 && this.config.id === 'n2') return;
      if (type === 'prevote' && signature.signer === ['n3', 'n4'][round]) return;`,
    ],
    crash: { at: '250ms', crash: 'n3', for: '9ms' },
  },
  // The leader n4 proposes a sibling of its locked block.
  hotstuff: {
    edit: [
      'const { view, highQC: justify } = state;',
      `const { view } = state;
      const justify = this.config.id === 'n4' ? this.block(state.locked).justify : state.highQC;`,
    ],
    crash: { at: '370ms', crash: 'n1', for: '9ms' },
  },
};

let copies = 0;

async function hostileRun(chain: Chain, edits: readonly Edit[]) {
  const { edit, crash } = HOSTILE[chain];
  const copy = `copy${++copies}`;
  mkdirSync(join(folder, copy));
  writeCopy(chain, [edit, ...edits], join(folder, copy));
  const { code, text } = await run(`export { default } from './${copy}/${chain}-node.ts';`, {
    ...LOCKS_NAMED,
    network_assumptions: { latency_ms: 1 },
    faults: [crash],
    duration: '4s',
  });
  return { code, text: unfolded(text) };
}

describe.each(CHAINS)('%s', (chain) => {
  slow('passes', async () => {
    const { code, text } = await hostileRun(chain, []);
    expect(code, text).toBe(0);
    expect(text).toMatch(/holds +consensus\/locks/);
  });

  slow.each(Object.entries(MUTANTS[chain]))('fails if it %s', async (name, edit) => {
    const { code, text } = await hostileRun(chain, [edit]);
    expect(code, text).toBe(1);
    expect(text).toMatch(/consensus\/locks\b.* votes against its lock/);
    if (name.includes('restart')) expect(text).toContain('its lock from before a restart');
  });
});

slow("the guide's test tells a wrong fix of a Tendermint from the right one", () => {
  const copy = temporaryFolder();
  writeCopy('tendermint', [MUTANTS.tendermint['takes a lock of round 0 for none']], copy);
  const anyRun = schedules(clusterOf('tendermint', false, copy));
  const property = fc.property(anyRun, (one) => one.holds());
  const numRuns = runsToFind(30);
  const { counterexample } = fc.check(property, { seed: 1, numRuns, endOnFailure: true });
  expect(counterexample?.[0].violation?.invariant).toBe('consensus/locks');
});
