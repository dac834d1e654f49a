/** The course: the shipped lessons by chapter, in teaching order. */
import type { LiveProtocol } from './model/scene.ts';

export interface Chapter<Lesson> {
  readonly title: string;
  /** A sentence or two below the title; empty if there is none. */
  readonly about: string;
  readonly lessons: readonly Lesson[];
  /** The live cluster that ends it. A chapter without one ends with its last lesson's challenge. */
  readonly live?: LiveProtocol;
}

/** Each lesson is the id of a scenario. */
export const chapters: readonly Chapter<string>[] = [
  {
    title: 'First steps',
    about:
      'Start here: it needs no prior knowledge. Each card sketches its run, with a line for each ' +
      'computer, a slanted stroke for each message, and a bar while a computer leads.',
    lessons: [
      'lessons/intro-why-replicate',
      'lessons/intro-majority',
      'lessons/first-election',
      'lessons/intro-term',
      'lessons/intro-commit',
    ],
    live: 'raft',
  },
  {
    title: 'Raft: electing a leader',
    about: 'A term has at most one leader. Most lessons break a rule, and then restore it.',
    lessons: [
      'lessons/split-vote',
      'lessons/quorum-of-half',
      'lessons/vote-forgotten',
      'lessons/term-forgotten',
      'lessons/vote-from-the-past',
    ],
  },
  {
    title: 'Raft: copying the log',
    about: 'A committed entry must survive every crash, partition and late message.',
    lessons: [
      'lessons/split-brain',
      'lessons/retried-and-applied-twice',
      'lessons/gap-in-the-log',
      'lessons/short-log-wins',
      'lessons/leader-tidies-up',
      'lessons/late-message-cuts',
      'lessons/acknowledged-too-early',
      'lessons/figure-8',
      'lessons/commit-beyond-proof',
    ],
  },
  {
    title: 'Raft: snapshots and new servers',
    about: 'A cluster that runs for years must shorten its logs and replace its servers.',
    lessons: [
      'lessons/learner-counted',
      'lessons/snapshot-from-the-past',
      'raft/membership-one-step',
      'raft/membership-joint',
      'raft/single-change-2015',
    ],
  },
  {
    title: 'Paxos',
    about: 'From one value to a log, with any server free to propose.',
    lessons: [
      'lessons/paxos-one-value',
      'lessons/paxos-adopt',
      'lessons/paxos-duel',
      'lessons/paxos-holes',
      'lessons/paxos-promise-forgotten',
    ],
  },
  {
    title: 'Servers that lie',
    about:
      'Practical Byzantine Fault Tolerance (PBFT) reaches agreement although some servers lie.',
    lessons: [
      'lessons/pbft-normal-case',
      'lessons/equivocating-primary',
      'lessons/pbft-three-f-plus-one',
      'lessons/pbft-view-change',
      'lessons/pbft-commit-phase',
      'lessons/pbft-checkpoints',
      'lessons/pbft-discarded-too-early',
    ],
    live: 'pbft',
  },
  {
    title: 'Transactions',
    about: 'Several servers must all make a change, or none of them.',
    lessons: [
      'two-generals/enough-is-never-enough',
      'lessons/blocked-in-doubt',
      'transactions/heuristic-decision',
      'transactions/three-phase-commit-partition',
    ],
  },
  {
    title: 'Without consensus',
    about:
      'Consensus means that all nodes agree on one order of changes. Without it, reads, clocks ' +
      'and the order of messages can surprise you.',
    lessons: [
      'quorum-register/read-your-writes',
      'quorum-register/monotonic-reads',
      'unique-ids/clock-set-back',
      'broadcast/answer-before-question',
      'consistent-cut/money-in-flight-lost',
    ],
  },
  {
    title: 'Real bugs',
    about:
      'Each of these mistakes was made in code that passed its tests. Watch the harm, and ' +
      'then the same run with the rule restored.',
    lessons: [
      'lessons/bug-old-heartbeat',
      'lessons/bug-slow-clock',
      'lessons/bug-quorums-apart',
      'lessons/bug-slow-peer',
    ],
    live: 'multi-paxos',
  },
  {
    title: 'Reference',
    about: "The parts of Raft's picture, to look up at any time.",
    lessons: ['lessons/intro-picture'],
    live: 'raft',
  },
];

/** Sorts lessons into the chapters. Those that no chapter names come last. */
export function inChapters<Lesson extends { readonly id: string }>(
  all: readonly Lesson[],
): Chapter<Lesson>[] {
  const named = new Set(chapters.flatMap(({ lessons }) => lessons));
  const others = all.filter(({ id }) => !named.has(id));
  return [
    ...chapters.map((chapter) => ({
      ...chapter,
      lessons: chapter.lessons.flatMap((id) => all.filter((lesson) => lesson.id === id)),
    })),
    { title: 'Other lessons', about: '', lessons: others },
  ].filter(({ lessons }) => lessons.length > 0);
}

/** The file of the live cluster that ends a chapter of the shipped course. */
export const livePageName = ({ title }: Chapter<unknown>): string =>
  `live-${title.toLowerCase().replaceAll(/\W+/g, '-')}.html`;
