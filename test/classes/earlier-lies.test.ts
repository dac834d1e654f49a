/** A regression file or a scenario keeps the random lies of the release that it was written for. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

const NODE = `export default (host) => {
  const decisions = new Map();
  const proposal = { type: 'say', replica: 0, value: 7, note: 3 };
  const propose = () => host.nodes.slice(1).forEach((to) => host.send(to, proposal));
  if (host.id === 'n1') setTimeout(propose, 50);
  return {
    receive(from, { replica, value }) {
      if (replica === 0 && !decisions.has(1)) decisions.set(1, value);
    },
    observe: () => ({ decisions }),
  };
};`;

const SCENARIO = `protocol: ./node.mjs
cluster_config: { nodes: 4 }
network_assumptions: { byzantine: true }
workload: { clients: 0 }
duration: 200ms
faults: [{ at: 0ms, byzantine: n1, behaviours: [equivocate] }]`;

/** With this seed, n1 lies about `value` only if it may also choose `replica`. */
const regression = (release: string): string => `format: 1
release: ${release}
singleSyncs: true
invariant: consensus/agreement
message: n2 and n4 decide different values at position 1
changes: {}
seed: "5"`;

slow.each([
  ['0.11.0', 1],
  ['0.12.0', 0],
])('with a file of %s, a run of a numbered class exits with %i', async (release, code) => {
  const [scenario, files] = [join(folder, 'lies.yaml'), join(folder, release)];
  mkdirSync(files);
  writeFileSync(join(folder, 'node.mjs'), NODE);
  writeFileSync(scenario, SCENARIO);
  writeFileSync(join(files, 'agreement.regression'), regression(release));
  const flags = ['--seed', '5', '--regressions', files, '--no-trace', '--no-html'];
  const result = await cli(['run', scenario, ...flags]);
  expect(result.code, result.out + result.err).toBe(code);
});

const EXPECTS = 'expect: { consensus/agreement: violates }';

slow.each([
  [EXPECTS, 'byzantine: true', 0, true],
  [EXPECTS, 'byzantine: true, lies_ignore_labels: false', 1, false],
  ['', 'byzantine: true', 0, false],
])('with "%s" and "%s", seed 5 exits with %i', async (keys, network, code, isRepeated) => {
  const scenario = join(folder, 'expects.yaml');
  writeFileSync(join(folder, 'node.mjs'), NODE);
  writeFileSync(scenario, `${SCENARIO.replace('byzantine: true', network)}\n${keys}`);
  const trace = join(folder, 'expects.msgpack');
  const result = await cli(['run', scenario, '--seed', '5', '--out', trace, '--no-html']);
  expect(result.code, result.out + result.err).toBe(code);
  expect(result.err.includes('lies_ignore_labels')).toBe(isRepeated);
  expect((await cli(['replay', trace])).out).toContain('the same run');
});

/** A lie of 0.12.0 kept this signature, so n2 rejected it and disagreed. */
const SIGNING = `export default (host) => {
  const header = { slot: 1, value: 7 };
  const said = { type: 'say', header, by: { id: host.id, signature: host.sign(header) } };
  const decisions = host.id === 'n2' ? [] : ['valid'];
  if (host.id === 'n1') host.send('n2', said);
  return {
    receive(from, { header, by }) {
      decisions.push(host.verify(by.signature, header) ? 'valid' : 'invalid');
    },
    observe: () => ({ decisions }),
  };
};`;

slow('a scenario that expects a lie to be rejected keeps the lies of 0.12.0', async () => {
  const scenario = join(folder, 'signing.yaml');
  const lie = "{ lie: { message: 'n2<-n1 say', field: header.value, add: 1 } }";
  writeFileSync(join(folder, 'node.mjs'), SIGNING);
  writeFileSync(
    scenario,
    `${SCENARIO.replace(/^faults.*/m, `schedule: [${lie}]`)}
${EXPECTS}`,
  );
  const result = await cli(['run', scenario, '--no-trace', '--no-html']);
  expect(result.code, result.out + result.err).toBe(0);
  expect(result.err).toContain('lies_ignore_headers: true');
});
