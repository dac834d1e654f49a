/** Our MessagePack code beside the library's, on the events of a recorded Raft run. */
import { run, timed } from '../../sim/engine/index.ts';
import { traceDecoder, traceEncoder } from '../../sim/trace/file/codec.ts';
import { Packer } from '../../sim/trace/file/packer.ts';
import { unpack } from '../../sim/trace/file/unpack.ts';
import { joinParts, readTrace, Recorder } from '../../sim/trace/index.ts';
import { raftWorld } from '../helpers/worlds/raft.ts';

const EVENTS = 10_000;
const ROUNDS = 7;

function recordedEvents(): unknown[] {
  const parts: Uint8Array[] = [];
  const about = { engine: 'bench', file: 'bench.yaml', text: '', mutants: [] };
  const observer = new Recorder(about, timed, (part) => parts.push(part));
  const world = raftWorld({ seed: 'bench', nodes: 5, clients: 2, observer });
  observer.begin(world);
  observer.finish(run(world, { untilUs: Number.MAX_SAFE_INTEGER, maxEvents: EVENTS }).reason);
  const { trace } = readTrace(joinParts(parts));
  if (trace === null) throw new Error('nothing was recorded');
  return [...trace.events];
}

function microsecondsPerEvent(work: () => unknown): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / EVENTS;
}

/** The two alternate, and the best round of each counts. */
function compare(ours: () => unknown, library: () => unknown): object {
  const best = { ours: Infinity, library: Infinity };
  for (let round = 0; round < ROUNDS; round++) {
    best.ours = Math.min(best.ours, microsecondsPerEvent(ours));
    best.library = Math.min(best.library, microsecondsPerEvent(library));
  }
  return best;
}

export function messagePackBench(): object {
  const events = recordedEvents();
  const [packer, encoder, decoder] = [new Packer(), traceEncoder(), traceDecoder()];
  const bytes = encoder.encode(events);
  const pack = () => {
    packer.write(events, 1);
    return packer.take();
  };
  return {
    write: compare(pack, () => encoder.encode(events)),
    read: compare(
      () => unpack(bytes),
      () => decoder.decode(bytes),
    ),
  };
}
