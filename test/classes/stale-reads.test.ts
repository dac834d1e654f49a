/** The search asks a class that still believes that it leads. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect } from 'vitest';
import { subject } from '../../sim/api/property.ts';
import type { Subject } from '../../sim/load/run/index.ts';
import { failureOf, recordFailure, searchOf } from '../../sim/pipeline/index.ts';
import { explore, only, type Search } from '../../sim/search/index.ts';
import { recordRun, Runner } from '../../sim/search/index.ts';
import { takeover } from '../../sim/search/strategies/takeover.ts';
import { amount } from '../helpers/amount.ts';
import { slow } from '../helpers/slow.ts';
import { classProject } from './project.ts';

const { folder } = classProject();

/** A register on three nodes. It shows no log, and awaits its disk before it sends. */
const REGISTER = `
  import { NoEffect } from 'schism';
  export const defaultOptions = { bug: 'none' };
  const newer = (a, b) => ((b.term - a.term || b.count - a.count) > 0 ? b : a);
  export default ({ peers, call, disk, options: { bug } }) => {
    let { term, entry } = disk.read() ?? { term: 0, entry: { term: 0, count: 0, value: null } };
    let confirmed = entry;
    let role, timer;
    function follow(later) {
      term = later;
      role = 'follower';
      clearTimeout(timer);
      timer = setTimeout(campaign, 150 + Math.random() * 150);
    }
    async function ask(type) {
      const message = { type, term, entry };
      await disk.write({ term, entry });
      const reply = await Promise.any(peers.map((to) => call(to, message))).catch(() => ({}));
      if (reply.term > term) follow(reply.term);
      if (reply.agrees && type === 'Store') confirmed = newer(confirmed, message.entry);
      return reply;
    }
    async function campaign() {
      follow(term + 1);
      const reply = await ask('Vote');
      if (!reply.agrees || reply.term !== term) return;
      entry = { term, count: 0, value: newer(entry, reply.entry).value };
      role = 'leader';
      clearTimeout(timer);
      timer = setInterval(() => ask('Store'), 50);
    }
    follow(term);
    return {
      observe: () => ({ role, term }),
      receive(from, message) {
        const isStore = message.type === 'Store';
        const agrees = isStore ? message.term >= term : message.term > term;
        if (agrees) follow(message.term);
        if (agrees && isStore) entry = newer(entry, message.entry);
        disk.writeSync({ term, entry });
        return { agrees, term, entry };
      },
      async submit({ type, value }) {
        if (role !== 'leader') throw new NoEffect();
        if (type === 'put') entry = { term, count: entry.count + 1, value };
        else if (bug === 'reads alone' && confirmed.term === term) return confirmed.value;
        const answer = type === 'put' ? null : entry.value;
        const { agrees } = await ask('Store');
        if (bug === 'counts a refusal' && type === 'get' && agrees === false) return answer;
        if (!agrees) throw new Error('no quorum');
        return answer;
      },
    };
  };`;

function subjectWith(bug: string): Subject {
  const protocol = join(folder, 'register.js');
  writeFileSync(protocol, REGISTER);
  const cluster = { cluster_config: { nodes: 3 }, workload: { clients: 2 } };
  return subject({ protocol, ...cluster, options: { bug } });
}

const searchWith = (bug: string): Search => searchOf(subjectWith(bug), { seed: '1' });

slow.each(['reads alone', 'counts a refusal'])('takeover finds a leader that %s', (bug) => {
  const { found } = explore({ ...searchWith(bug), portfolio: only(takeover) }, { runs: 60 });
  expect(found?.violation.invariant).toBe('history/linearizable');
});

slow('the read probe finds a leader that reads alone, in a run that has passed', () => {
  const written = subjectWith('reads alone');
  const { makeWorld, scope } = searchOf(written, { seed: '1' });
  const runner = new Runner({ makeWorld, scope }, '1');
  const unprobed = takeover.begin(runner.context);
  const run = Array.from({ length: 60 }).findIndex(
    (_, number) => runner.run(takeover, number).violation && !unprobed.run(number).violation,
  );
  expect(run).toBeGreaterThanOrEqual(0);

  const played = runner.run(takeover, run);
  assert(played.violation);
  const found = recordRun(
    runner,
    { run, runSeed: run, strategy: takeover, played },
    played.violation,
  );
  const saved = recordFailure({ failure: failureOf(written, found), shrunk: null });
  expect(saved?.text).toContain('in_history: true');
  expect(saved?.trace.footer?.violation?.invariant).toBe('history/linearizable');
});

slow('a correct class gets takeover, and passes', () => {
  const search = searchWith('none');
  expect(search.portfolio.shares.map(({ strategy }) => strategy)).toContain(takeover);
  const runs = amount(20, 1000);
  expect(explore({ ...search, portfolio: only(takeover) }, { runs }).found).toBeNull();
});
