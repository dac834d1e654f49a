/** The codes about faults that did not happen. */
import { LONGER_RUN, MORE_RUNS, TIME_TO_DECIDE } from '../remedies.ts';
import type { Row } from '../row.ts';

export const faultRows = {
  'fault-beyond-bounds': {
    message: [
      'a fault of the scenario did not happen: it exceeds `{bounds}`;',
      'raise that number in `bounds`, or remove the fault',
    ],
    grade: 'untested',
  },
  'fault-matched-no-node': {
    message: ['entry {entry} of faults was never injected: it matched no node'],
    remedies: [
      {
        text: 'write "when: leader elected" ({leader} matches no node before an election)',
        with: ['entryNamesLeader'],
        instead: { entryHasCondition: 'choose a moment at which some node is the {leader}' },
      },
      {
        text: 'end the other faults first (a node that is down cannot fail again)',
        with: ['faults'],
      },
      'name other nodes',
    ],
    grade: 'untested',
    mayBeBadLuck: true,
  },
  'fault-too-late': {
    message: ['entry {entry} of faults was never injected: no run reached {atMs}'],
    remedies: [
      'move it earlier',
      { ...LONGER_RUN, with: ['entryAfterEnd'] },
      { ...MORE_RUNS, with: ['severalRuns'], without: ['entryAfterEnd'] },
    ],
    grade: 'untested',
    mayBeBadLuck: true,
    variesByRun: true,
  },
  'fault-condition-unmet': {
    message: [
      'entry {entry} of faults was never injected:',
      '"when: {when}" did not become true early enough in {durationMs}',
    ],
    remedies: ['use "at" instead', TIME_TO_DECIDE],
    grade: 'untested',
    mayBeBadLuck: true,
    variesByRun: true,
  },
  'no-random-fault': {
    message: ['none of random_faults was injected in {durationMs}'],
    remedies: ['lower "every"', LONGER_RUN],
    grade: 'untested',
    mayBeBadLuck: true,
    variesByRun: true,
  },
  'no-byzantine-tolerance': {
    message: [
      'the scenario has Byzantine nodes, but none misbehaved:',
      '{nodes} nodes tolerate no Byzantine node while failure_tolerance is 0',
    ],
    remedies: [
      'raise it to 1, which takes 4 nodes or more',
      {
        text: 'name one and set beyond_tolerance: true',
        instead: { beyondTolerance: 'name one, as in `byzantine: [n1]`' },
      },
    ],
    grade: 'untested',
  },
  'no-lie-told': {
    message: [
      '{nodes} told no lie, although Byzantine: a node lies only in the messages that it sends',
    ],
    remedies: [
      { text: 'add clients', without: ['clients'] },
      {
        text: 'add a `byzantine` entry to faults',
        instead: { byzantineFault: 'let its `byzantine` fault last longer or cover more messages' },
      },
    ],
    grade: 'if-asked',
    mayBeBadLuck: true,
  },
  'attack-without-decision': {
    message: [
      'the lies were not aimed, because the class decided nothing in a run without faults;',
      'check that `submit` leads to a decision, and that `observe` shows it',
    ],
    grade: 'untested',
  },
  'attack-without-phases': {
    message: [
      'the lies were not aimed, because proposals and votes were not recognized; give them',
      'different values of `type` in the outermost object,',
      'and a number with the same name, which ends in view, round, height, sequence or slot',
    ],
    grade: 'thin',
  },
  'attack-without-view': {
    message: [
      'no lie was aimed at a change of view, because the class stayed in its view when no proposal',
      'arrived; check that its timers start a new view, that `observe` returns `view`,',
      'and that proposals and votes have different values of `type` in the outermost object;',
      'if the protocol never changes its view, set `bounds: { epochs: 0 }`',
    ],
    grade: 'thin',
  },
  'lies-unsigned': {
    message: [
      'the class verified a signature in only {verified} of {lies} lies, because they held none',
      'that Schism could renew; put the object that host.sign returns into the message as it is,',
      'and not as text or bytes',
    ],
    grade: 'untested',
  },
  'lies-unverified': {
    message: [
      'the class verified a signature in only {verified} of {lies} lies,',
      'although they were signed; it may not call host.verify, or reject them earlier',
      'for a checksum or a signature of its own, which you can turn off in the test',
    ],
    grade: 'untested',
  },
  'malformed-lie': {
    message: [
      'a correct node failed in {runs} of the runs, after a lie with a missing field; that is a',
      'bug unless a parser rejects such a message before your class gets it;',
      'to say which messages it accepts, let your module export `isWellFormed`',
    ],
    grade: 'note',
    isAboutStep: true,
  },
  'exception-after-lie': {
    message: [
      'a correct node threw in {runs} of the runs, after a lie; that is a bug unless a parser',
      'rejects the lie before your class gets it; let your module export `isWellFormed(message)`,',
      'which returns true for what that parser accepts, or for every message if there is none',
    ],
    grade: 'untested',
    isAboutStep: true,
  },
  'borrowed-lie': {
    message: [
      'a correct node failed in {runs} of the runs, after a lie with a message from another run;',
      'that is a bug unless the message holds a signature or MAC that `host.sign` has not made;',
      'let your module export `signsOnlyWithHost`: true if there is none, and otherwise false',
    ],
    grade: 'untested',
    isAboutStep: true,
  },
  'spoiled-evidence-accepted': {
    message: [
      'a correct node reacted to spoiled evidence exactly as to the truth in {runs} of the runs;',
      'unless it does not need that evidence,',
      'check its signatures, its distinct signers and its size',
    ],
    grade: 'note',
    isAboutStep: true,
  },
  'no-byzantine-fault': {
    message: ['the scenario has Byzantine nodes, but none misbehaved'],
    remedies: [
      { text: 'add a `byzantine` entry to faults', without: ['byzantineFault'] },
      LONGER_RUN,
      { text: 'search the scenario', instead: { search: MORE_RUNS.text } },
    ],
    grade: 'untested',
    mayBeBadLuck: true,
  },
  'byzantine-not-a-host': {
    message: ['`byzantine` lists {names}, so no program lied;', 'choose among the hosts {hosts}'],
    grade: 'untested',
  },
  'exited-before-faults': {
    message: [
      '{programs} had exited before the faults began, so that work was not tested with faults;',
      "keep such a program running with a timer, or give it ready: 'exit' if it only prepares",
    ],
    grade: 'if-asked',
  },
} as const satisfies Record<string, Row>;
