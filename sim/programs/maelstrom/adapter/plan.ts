/** The requests of a run: Maelstrom's operations, and the operators' commands among them. */
import { mix, mixString, valueOf } from '../../../engine/index.ts';
import type { AdapterRequest } from '../../../scenario/index.ts';
import { plannedOperations } from '../plan.ts';
import type { Body } from '../workloads/workload.ts';
import type { Test } from './test.ts';

/** The longest time between two commands. */
const COMMAND_GAP_MS = 3000;
/** A replica lags for milliseconds, which a read at a random time would hardly ever hit. */
const ONE_READ_BACK_IN = 2;
const SECOND_US = 1_000_000;

/** In order of time. A longer run begins with the requests of a shorter one. */
export function requestsOf(test: Test, seed: string, durationUs: number): AdapterRequest[] {
  const all = test.config.requests ?? [
    ...operationsOf(test, seed, durationUs),
    ...commandsOf(test, seed, durationUs),
  ];
  return all.filter(({ at }) => at < durationUs).toSorted((a, b) => a.at - b.at);
}

function operationsOf(test: Test, seed: string, durationUs: number): AdapterRequest[] {
  // Bursts run ahead of the rate, so later requests may still fall within the duration.
  const spareUs = Math.ceil((20 * SECOND_US) / test.config.rate);
  const settings = { ...test.settings, time_limit: durationUs + spareUs };
  return plannedOperations(settings, seed).map(({ at, client, body }, i) => {
    const isWrite = test.kind.writtenBy(body as Body).length > 0;
    // No key ever holds 0, so such a compare-and-set would fail, and the next ones with it.
    const isUseful = test.needed.includes(body.type) && body['from'] !== 0;
    const readsBack = isWrite && test.kind.checksFreshness && i % ONE_READ_BACK_IN === 0;
    return {
      at,
      client: clientFor(test, Number(client.slice(1)), isWrite),
      body: isUseful ? body : substituteFor(body),
      ...(readsBack && { read_back: true }),
    };
  });
}

/** Writes hang at a node that is cut off. So its first client only reads, and sees stale data. */
function clientFor({ kind, hosts, clients }: Test, drawn: number, isWrite: boolean): number {
  // A single node needs its clients for writes that race.
  if (!kind.checksFreshness || hosts.length === 1) return drawn;
  const reader = 1 + ((drawn - 1) % hosts.length);
  if (!isWrite) return reader;
  const writer = drawn === reader ? drawn + hosts.length : drawn;
  return writer <= clients.length ? writer : drawn;
}

/** An adapter may lack compare-and-set, and none stores the offsets of consumers. */
function substituteFor(body: AdapterRequest['body']): AdapterRequest['body'] {
  if (body.type === 'cas') return { type: 'write', key: body['key'], value: body['to'] };
  return { ...body, type: 'poll' };
}

function commandsOf(test: Test, seed: string, durationUs: number): AdapterRequest[] {
  const { hosts, clients, config } = test;
  const stream = mixString(0x63_6d64, seed);
  let draws = 0;
  const draw = (bound: number): number => valueOf(mix(stream, draws++), bound);
  const gapUs = (): number => 1000 * (1 + draw(COMMAND_GAP_MS));
  // Only one node ever leaves, so that the others keep their quorum.
  const leaver = draw(hosts.length);
  let isMember = true;
  const commands: AdapterRequest[] = [];
  for (let at = gapUs(); at < durationUs; at += gapUs()) {
    const pointless: string = isMember ? 'join' : 'leave';
    const possible = config.commands.filter((name) => name !== pointless);
    if (possible.length === 0) break;
    const type = possible[draw(possible.length)] as string;
    if (type === 'leave' || type === 'join') {
      const other = (leaver + 1 + draw(Math.max(1, hosts.length - 1))) % hosts.length;
      commands.push({ at, client: other + 1, body: { type, node: hosts[leaver] } });
      isMember = !isMember;
    } else {
      const client = draw(clients.length);
      commands.push({ at, client: client + 1, body: { type, node: hosts[client % hosts.length] } });
    }
  }
  return commands;
}
