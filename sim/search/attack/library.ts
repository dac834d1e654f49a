/** The true messages of a few scripted runs with other requests, from which attackers borrow. */
import {
  keptContentHash,
  timed,
  type AttackLack,
  type WithClassDetails,
} from '../../engine/index.ts';
import { certificatesIn, flattened, hasEvidence, kindOf } from '../../faults/index.ts';
import { adversaryOf, Forms, holdsSignature, unsignedIn } from '../../faults/index.ts';
import type { Certificate, Part } from '../../faults/index.ts';
import type { SearchContext } from '../search-strategy.ts';
import type { Driver } from './driver.ts';
import type { KindOfCut } from './odds.ts';
import { decideAtOnce, latestView, profileOf, trialDriver, trialStage } from './profile.ts';
import { VALUES_PER_RUN, type Profile } from './profile.ts';
import { EMPTY_SCRIPT, LAGGARD_SCRIPT, lost, playScript, type Script } from './script.ts';
import { EMPTY_PLAN, playTimedViews, type TimedPlan } from './timed-views.ts';

export interface Borrowed {
  readonly author: string;
  readonly kind: string;
  /** Its run has begun with decisions. */
  readonly hasHistory: boolean;
  readonly message: Part;
}

export interface Library extends Profile {
  /**
   * Only those with a signature of `host.sign`, and none if the class uses keys of its own. Its own
   * signatures would stay valid, although no correct node has made them in this run.
   */
  readonly messages: readonly Borrowed[];
  /** What a violation after a lie made of one of them does. */
  readonly borrowing: 'fails' | 'warns';
  readonly forms: Forms;
  /** A phase has a field that its signature leaves out. */
  readonly hasUnsigned: boolean;
  readonly hasOwnKeys: boolean;
  readonly quorum: number;
  /** The certificates in `messages`. */
  readonly certificates: readonly Certificate[];
  /** The types of the messages that may have evidence. */
  readonly proofs: readonly unknown[];
  /** Of those, the types that only a node which is behind has received. */
  readonly catchUps: readonly unknown[];
}

/** Each node leads a view with a lock and one without. */
const UNDECIDED: readonly Script[] = [
  { ...EMPTY_SCRIPT, views: [1, 1, 1, 1, 1].map(lost) },
  { ...EMPTY_SCRIPT, views: [0, 0, 0, 0, 0].map(lost) },
];
const DECIDED: readonly Script[] = [
  { ...EMPTY_SCRIPT, earlierRounds: 1, views: [1, 0, 0, 0].map(lost), endsUncut: true },
  LAGGARD_SCRIPT,
];

/** Whether a view of a chain leaves a lock is up to chance, so it gets runs until one has. */
const MOST_ROUGH_RUNS = 5;

/** A library depends only on its context, so no run depends on an earlier one. */
const libraries = new WeakMap<SearchContext, Library>();

export function libraryOf(context: SearchContext): Library {
  const library = libraries.get(context) ?? new Collector(context).collect();
  libraries.set(context, library);
  return library;
}

/** Tells the driver how the class proposes, and the run's evidence what the attack lacks. */
export function applyLibrary(driver: Driver, library: Library): void {
  const { world } = driver;
  const { phases, placeNames, isChain, viewsPerDecision, changesView, hasOwnKeys } = library;
  if (library.proposesFromTimer) driver.timedProposal = phases[0] ?? null;
  driver.forms = library.forms;
  const lacks: AttackLack[] = hasOwnKeys ? ['attack-without-borrowing'] : [];
  // With one type, votes look like proposals.
  const hasPhases = phases.length > 1 && (!isChain || placeNames.length > 0);
  // Each lack explains the next ones.
  if (viewsPerDecision === 0) lacks.push('attack-without-decision');
  else if (!hasPhases) lacks.push('attack-without-phases');
  else if (!changesView && world.config.bounds?.epochs !== 0) lacks.push('attack-without-view');
  adversaryOf(world).lacks = lacks;
}

class Collector {
  private readonly context: SearchContext;
  private readonly profile: Profile;
  private readonly messages = new Map<number, Borrowed>();
  private readonly forms = new Forms([], true);
  private runs = 0;
  private hasUnsigned = false;
  private hasChangedView = false;
  private hasOwnKeys = false;

  constructor(context: SearchContext) {
    this.context = context;
    this.profile = profileOf(context);
  }

  collect(): Library {
    const { context, profile } = this;
    const { isChain, viewsPerDecision: depth } = profile;
    const details = context.copy(0, timed).protocol as WithClassDetails;
    if (isChain) this.playRoughViews();
    else this.playUndecided();
    const usual = this.typesWithEvidence();
    if (isChain) this.playPlan({ hasLaggard: true, calmBefore: depth + 2, calmAfter: depth + 1 });
    else for (const script of DECIDED) this.playScript(script);
    this.hasOwnKeys ||= details.signsOnlyWithHost === false;
    const proofs = this.typesWithEvidence();
    const all = [...this.messages.values()];
    const signed = this.hasOwnKeys ? [] : all.filter(({ message }) => holdsSignature(message));
    // Only the user knows whether a message holds a signature that the host has not made.
    const isPossible =
      details.signsOnlyWithHost === true || context.scope.trustsBorrowedLies === true;
    return {
      ...profile,
      changesView: profile.changesView || this.hasChangedView,
      messages: signed,
      borrowing: isPossible ? 'fails' : 'warns',
      hasOwnKeys: this.hasOwnKeys,
      quorum: context.quorum,
      certificates: certificatesIn(signed.map(({ message }) => message)),
      forms: this.forms,
      hasUnsigned: this.hasUnsigned,
      proofs,
      // The rough views of a chain leave nodes behind too.
      catchUps: proofs.filter((type) => !(isChain ? profile.phases : usual).includes(type)),
    };
  }

  private playUndecided(): void {
    this.play(false, (driver) => decideAtOnce(driver, trialStage(this.context, driver, 0)));
    for (const script of UNDECIDED) this.playScript(script);
  }

  private playRoughViews(): void {
    const { phases, votesToLeave, viewsPerDecision: depth } = this.profile;
    const kinds: KindOfCut[] = votesToLeave ? ['bare quorums'] : ['none', 'none', 'lost phase'];
    const rough = Array.from({ length: 5 + depth }, (_, i) => kinds[i % kinds.length] as KindOfCut);
    const hasLock = (): boolean => this.typesWithEvidence().includes(phases[0]);
    while (this.runs < 2 || (this.runs < MOST_ROUGH_RUNS && !hasLock())) this.playPlan({ rough });
  }

  private playPlan(plan: Partial<TimedPlan>): void {
    const { context, profile } = this;
    this.play(plan.hasLaggard === true, (driver, seed, firstValue) => {
      const cast = { context, profile, opponents: null, firstValue };
      playTimedViews(driver, { ...EMPTY_PLAN, ...plan, seed }, cast);
    });
  }

  private playScript(script: Script): void {
    const cast = { scope: this.context.scope, opponents: null, phases: this.profile.phases };
    this.play(script.earlierRounds > 0, (driver, seed, firstValue) =>
      playScript(driver, { ...script, seed }, { ...cast, firstValue }),
    );
  }

  private play(
    hasHistory: boolean,
    plan: (driver: Driver, seed: number, firstValue: number) => void,
  ): void {
    const { messages, profile } = this;
    const seed = this.runs++;
    const driver = trialDriver(this.context, seed);
    const { world } = driver;
    const view = latestView(world);
    if (profile.proposesFromTimer) driver.timedProposal = profile.phases[0] ?? null;
    driver.onMessage = ({ from, payload }) => {
      const hash = keptContentHash(payload as Part);
      if (messages.has(hash)) return;
      const message = flattened(payload as Part);
      const author = world.nodeIds[from] as string;
      messages.set(hash, { author, kind: kindOf(message), hasHistory, message });
      this.forms.add(payload as Part);
      if (!profile.phases.includes(message['type'])) return;
      this.hasUnsigned ||= unsignedIn(adversaryOf(world).memory, message).length > 0;
    };
    driver.during(() => plan(driver, seed, (seed + 1) * VALUES_PER_RUN));
    this.hasChangedView ||= latestView(world) > view;
    this.hasOwnKeys ||= (world.protocol as WithClassDetails).hasUsedKey?.() === true;
  }

  private typesWithEvidence(): unknown[] {
    const quoting = [...this.messages.values()].filter(({ message }) => hasEvidence(message));
    return [...new Set(quoting.map(({ message }) => message['type']))];
  }
}
