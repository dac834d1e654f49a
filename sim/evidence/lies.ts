/** Whether the Byzantine nodes have lied, and what their lies have reached. */
import {
  BORROWED_LIE,
  countsOf,
  EXCEPTION_AFTER_LIE,
  MALFORMED_LIE,
  runFact,
  SPOILED_EVIDENCE,
} from '../engine/index.ts';
import type { FaultAction, RunFact, Tally, World } from '../engine/index.ts';
import { adversaryOf } from '../faults/index.ts';
import { reason, type Reason } from '../reasons/index.ts';
import type { Scenario } from '../scenario/index.ts';
import { askedFor } from './asked.ts';
import { featuresOf } from './features.ts';
import { runsByCheck } from './outcomes.ts';

/** Fewer lies say too little about their share. */
const ENOUGH_LIES = 100;
/** A right class rejects many lies for their view or sender before it verifies them. */
const LEAST_VERIFIED_SHARE = 0.03;

const NOT_UNDERSTOOD = [
  'attack-without-decision',
  'attack-without-phases',
  'attack-without-view',
] as const;

export function lieFacts(world: World): RunFact[] {
  return world.adversary === null ? [] : [...authorFacts(world), ...effectFacts(world)];
}

function effectFacts(world: World): RunFact[] {
  const { ledger, openSignatures, signers, lacks } = adversaryOf(world);
  const facts: RunFact[] = [...lacks];
  if (openSignatures === null) return facts;
  if (ledger.warning !== null) facts.push('spoiled-accepted');
  if (signers.some((signer) => world.nodeIds.includes(signer))) facts.push('class-signs');
  for (const { hasChanged, signatures } of ledger.delivered) {
    facts.push('lie-delivered');
    if (hasChanged) facts.push('lie-changed');
    if (signatures.length > 0) facts.push('lie-signed');
    if (signatures.some((one) => openSignatures.isSettled(one))) facts.push('lie-verified');
  }
  return facts;
}

/** A node that may lie does so only if it has a message. */
function authorFacts(world: World): RunFact[] {
  const byzantine = world.nodeIds.filter((_, node) => world.isByzantine(node));
  const truthful = new Set<string>(byzantine);
  for (let link = world.struck; link !== null && truthful.size > 0; link = link.before) {
    for (const node of liarsIn(link.done)) truthful.delete(node);
  }
  const facts = [...truthful].map((node) => runFact('told-no-lie', node));
  return truthful.size < byzantine.length ? [...facts, 'told-lie'] : facts;
}

function liarsIn(done: FaultAction): readonly string[] {
  if (done.kind === 'amnesia' || done.kind === 'twin') return done['nodes'] as readonly string[];
  if (done.kind !== 'lie' || done['skipped'] !== undefined) return [];
  // A message's name begins with its link, as in `n2<-n1 Prepare`.
  return /<-(\S+)/.exec(done['message'] as string)?.slice(1) ?? [];
}

export function lieWarnings(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  const doubted = ([MALFORMED_LIE, BORROWED_LIE, EXCEPTION_AFTER_LIE] as const).flatMap((code) => {
    const runs = Object.values(runsByCheck(tally, 'dropped', code)).reduce((sum, n) => sum + n, 0);
    return runs === 0 ? [] : [reason(code, { runs })];
  });
  const spoiled = tally['spoiled-accepted'];
  return [
    ...truthfulNodes(scenario, tally),
    ...unverifiedLies(tally),
    ...NOT_UNDERSTOOD.filter((code) => code in tally).map((code) => reason(code, {})),
    ...doubted,
    ...(spoiled === undefined ? [] : [reason(SPOILED_EVIDENCE, { runs: spoiled })]),
  ];
}

function unverifiedLies(tally: Readonly<Tally>): Reason[] {
  const { 'lie-delivered': lies = 0, 'lie-signed': signed = 0 } = tally;
  const verified = tally['lie-verified'] ?? 0;
  const least = LEAST_VERIFIED_SHARE * lies;
  if (!tally['class-signs'] || lies < ENOUGH_LIES || verified >= least) return [];
  return [reason(signed < least ? 'lies-unsigned' : 'lies-unverified', { lies, verified })];
}

/**
 * Names the Byzantine nodes that told no lie. Seeds may choose different nodes, so if any has lied,
 * it names only those that were Byzantine in every run.
 */
function truthfulNodes(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  // Without a Byzantine fault, the reason `no-byzantine-fault` says more.
  if (tally.lied === undefined) return [];
  const nodes = Object.entries(countsOf(tally, 'told-no-lie'))
    .filter(([, runs]) => runs === tally.runs || tally['told-lie'] === undefined)
    .map(([node]) => node);
  if (nodes.length === 0) return [];
  // With `probability: 0`, an entry only marks a node whose lies are in the protocol's own code.
  const onlyMarks = scenario.faults.some(
    ({ byzantine, probability }) => byzantine !== undefined && probability === 0,
  );
  const asked = askedFor(onlyMarks ? [] : nodes);
  return [reason('no-lie-told', { nodes, ...asked }, featuresOf(scenario, tally))];
}
