/** The same bugs through every entry point: equally short runs, and the same report. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { search, simulate } from 'schism';
import { describe, expect } from 'vitest';
import { reportingTo, schedules, type Schedule } from '../../../sim/frontends/property/index.ts';
import { catalogue, mutants, mutantScenario } from '../../../sim/load/registry/index.ts';
import { openScenario, type Subject } from '../../../sim/load/run/index.ts';
import { writeYaml } from '../../../sim/scenario/index.ts';
import { readTrace } from '../../../sim/trace/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { runsToFind } from '../../helpers/finds.ts';
import { slow } from '../../helpers/slow.ts';

const folder = temporaryFolder();
const out = `${folder}/out/`;
const holds = (run: Schedule) => run.holds();

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

async function open(path: string): Promise<Subject> {
  const opened = await openScenario(readFileSync(path, 'utf8'), path, catalogue);
  if (!opened.ok) throw new Error(JSON.stringify(opened.problems));
  return opened.open;
}

async function thrownBy(work: () => unknown): Promise<string> {
  try {
    await work();
  } catch (error) {
    return (error as Error).message;
  }
  return 'nothing was found';
}

const traceIn = (report: string) => /replay (\S+\.msgpack)/.exec(report)?.[1] ?? report;
const eventsOf = (report: string) => readTrace(readFileSync(traceIn(report))).trace?.events.length;

/** The story and the output of a campaign. Null if it finds nothing. */
async function campaignOn(path: string, runs: number): Promise<string | null> {
  const flags = ['--seed', '1', '--jobs', '1', '--runs', String(runs)];
  const campaign = await cli(['campaign', 'start', path, ...flags, '--store', `${path}.${runs}`]);
  const story = /"story":("(?:[^"\\]|\\.)*")/.exec(
    readFileSync(`${/(\S+)\/report\.html/.exec(campaign.out)?.[1]}/journal.jsonl`, 'utf8'),
  )?.[1];
  return story === undefined ? null : `${JSON.parse(story)}${campaign.out}`;
}

/** What each entry point that takes a scenario file reports. */
async function reportsOn(path: string, meanRuns: number): Promise<Record<string, string>> {
  const runs = runsToFind(meanRuns);
  const flags = ['--seed', '1', '--jobs', '1', '--runs', String(runs)];
  const subject = await open(path);
  const property = fc.property(schedules(subject), holds);
  const asFound = fc.property(fc.noShrink(schedules(subject)), holds);
  const reporter = reportingTo(`${out}property`);
  const unshrunk = await thrownBy(() => fc.assert(asFound, { seed: 1, numRuns: runs, reporter }));
  // A campaign does not stop at its find, so a short one comes first.
  const campaign = (await campaignOn(path, 2 * meanRuns)) ?? (await campaignOn(path, runs));
  return {
    command: (await cli(['search', path, ...flags, '--out', `${out}command/`])).out,
    library: await thrownBy(() => search(path, { seed: 1, runs, out: `${out}library/` })),
    property: await thrownBy(() => fc.assert(property, { seed: 1, numRuns: runs, reporter })),
    shrink: (await cli(['shrink', traceIn(unshrunk), '-j1', '--out', `${out}shrink/`])).out,
    campaign: campaign ?? 'nothing was found',
  };
}

describe('a bug in programs', () => {
  const observe = "import { observe } from 'schism/observe';";
  const bugs = {
    'a retry is applied twice': {
      server: `${observe} import { createServer } from 'node:net';
        let applied = 0;
        createServer((socket) => socket.on('error', () => {}).once('data', () => {
          observe({ applied: ++applied });
          socket.end('ok');
        })).listen(80);`,
      client: `import { connect } from 'node:net';
        (function pay() {
          const socket = connect(80, 'server', () => socket.write('pay')).on('error', pay).resume();
        })();`,
      faults: { break: ['client'] },
      meanRuns: 100,
      kind: 'always',
      rule: ({ server }: Record<string, readonly Record<string, unknown>[]>) =>
        server?.[0]?.['applied'] !== 2,
    },
    'a client does not connect again': {
      server: `import { createServer } from 'node:net';
        createServer((socket) => socket.on('error', () => {})).listen(80);`,
      // The rule holds at the start, so a kill at any time has the same key and can move to 0 ms.
      client: `${observe} import { connect } from 'node:net';
        observe({ lost: false });
        connect(80, 'server').on('error', () => {}).on('close', () => observe({ lost: true }));`,
      faults: { kill: ['server'] },
      meanRuns: 7,
      kind: 'eventually',
      rule: ({ client }: Record<string, readonly Record<string, unknown>[]>) =>
        client?.[0]?.['lost'] === false,
    },
  } as const;

  /** The story of a report; its times differ with the seed of the world. */
  const storyOf = (report: string) =>
    [...report.matchAll(/^ +\d+ ms {2}(.*)$/gm)].map(([, line]) =>
      line?.replaceAll(/\d+ ms/g, 'ms'),
    );

  slow.each(Object.entries(bugs))('%s', async (name, bug) => {
    const { server, client, faults, meanRuns, kind, rule } = bug;
    const programs = {
      server: { run: file(`${kind}-server.mjs`, server) },
      client: { run: file(`${kind}-client.mjs`, client) },
    };
    file(`${kind}.mjs`, `export const ${kind} = { 'it works': ${String(rule)} };`);
    const scenario = { name, programs, faults, [kind]: `./${kind}.mjs`, duration: '3s' };
    const options = { programs, faults, [kind]: { 'it works': rule }, duration: '3s' };
    const runs = runsToFind(meanRuns);
    const test = await thrownBy(() => simulate({ ...options, seed: 1, runs, time: '100s' }));
    const reports = await reportsOn(file(`${kind}.yaml`, writeYaml(scenario)), meanRuns);
    expect(storyOf(test).length).toBeGreaterThan(3);
    for (const [entry, report] of Object.entries(reports)) {
      expect(storyOf(report), entry).toEqual(storyOf(test));
      expect(eventsOf(report), entry).toBe(eventsOf(test));
    }
    for (const ending of ['msgpack', 'yaml', 'html', 'rules.mjs']) {
      rmSync(traceIn(test).replace(/msgpack$/, ending), { force: true });
    }
  });
});

describe('a bug in Raft', () => {
  const mutant = mutants().find(({ id }) => id === 'quorum-half');
  const scenario = mutant && mutantScenario(mutant, catalogue.protocols.get('raft') as never);
  const path = file('raft.yaml', writeYaml({ ...scenario, expect: 'holds' }));

  slow('is shrunk to the same length by all, and reported alike', async () => {
    const reports = await reportsOn(path, 4);
    for (const [entry, report] of Object.entries(reports)) {
      expect(eventsOf(report), entry).toBe(2);
    }
    // `schism mutants` asks for extra faults, so its first failure may be another one.
    const extra = { ...scenario, expect: 'holds', extra_faults: ['cut-broadcast', 'clock'] };
    const search = ['search', file('extra.yaml', writeYaml(extra)), '--seed', '1', '--out', out];
    const searched = await cli([...search, '-j1', '--max-failures', '1']);
    const args = ['mutants', '--only', 'quorum-half', '--seeds', '1', '-j1', '--json'];
    const { shrunkEvents } = JSON.parse((await cli(args)).out).mutants[0];
    expect(eventsOf(searched.out)).toBe(shrunkEvents);
    const cause = /^✗ raft\/.*\n\n[^]*?\n\n/m.exec(reports['command'] ?? '')?.[0];
    expect(cause).toBeDefined();
    expect(reports['library']).toContain(cause);
    expect(reports['property']).toContain(cause);
  });

  slow.each([1, 2, 3])('is found again from the fastCheck field of seed %i', async (seed) => {
    const args = ['search', path, '--seed', String(seed), '-j1', '--json', '--out', out];
    const { fastCheck, found } = JSON.parse((await cli(args)).out);
    const property = fc.property(schedules(await open(path)), holds);
    const again = fc.check(property, { ...fastCheck, numRuns: 1, endOnFailure: true });
    expect(again.counterexample?.[0].steps.length).toBe(found.events);
    // A value may add a run of a strategy that the search begins later.
    expect(
      fc.check(property, { seed, numRuns: 1024, endOnFailure: true }).numRuns,
    ).toBeLessThanOrEqual(found.run + 1);
  });
});
