/** The fast paths of the recorder and the reader do not change their results. */
import { expect, test } from 'vitest';
import { byAge, run, timed, type PendingEvent } from '../../sim/engine/index.ts';
import { joinParts, readTrace, Recorder, reopen } from '../../sim/trace/index.ts';
import { eachOnLink, indexLinks } from '../../sim/trace/links.ts';
import { raftWorld } from '../helpers/worlds/raft.ts';
import { slow } from '../helpers/slow.ts';

const events = (maxEvents: number) => ({ untilUs: Number.MAX_SAFE_INTEGER, maxEvents });

test('the index has the pending events of each link, and no others', () => {
  const world = raftWorld({ seed: 'links', nodes: 70, clients: 2, network: { lossPpm: 50_000 } });
  indexLinks(world);
  for (let round = 0; round < 20; round++) {
    run(world, events(97));
    const all: PendingEvent[] = [];
    const found: PendingEvent[] = [];
    world.schedule.each((event) => all.push(event));
    for (let actor = -1; actor < world.actors; actor++) {
      for (let from = -1; from < world.actors; from++) {
        eachOnLink(world, actor, from, (event) => found.push(event));
      }
    }
    expect(found.sort(byAge).map(({ id }) => id)).toEqual(all.sort(byAge).map(({ id }) => id));
  }
});

slow('a trace that is reopened is the one that is read; a damaged one is read', () => {
  const parts: Uint8Array[] = [];
  const about = { engine: 'test', file: 'test.yaml', text: '', mutants: [] };
  const observer = new Recorder(about, timed, (part) => parts.push(part));
  const world = raftWorld({ seed: '1', nodes: 3, clients: 2, observer });
  observer.begin(world);
  observer.finish(run(world, events(2100)).reason);
  const bytes = joinParts(parts);
  expect(readTrace(bytes).problem).toBeNull();
  for (const file of [bytes, bytes.subarray(0, bytes.length >> 1)]) {
    expect(JSON.stringify(reopen(file, 0))).toBe(JSON.stringify(readTrace(file).trace));
  }
});
