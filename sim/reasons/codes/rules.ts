/** The codes about rules and invariants that had nothing to judge. */
import {
  FEWER_FAULTS,
  LESS_LOSS,
  LONGER_RUN,
  MORE_RUNS,
  SKIP,
  STANDSTILL,
  TIME_TO_DECIDE,
  TIMEOUTS,
} from '../remedies.ts';
import type { Row } from '../row.ts';

export const ruleRows = {
  'named-untested': {
    message: ['no run tested {invariants}, which the scenario names'],
    remedies: ['add the faults or requests that exercise it', TIME_TO_DECIDE, 'do not name it'],
    grade: 'untested',
    mayBeBadLuck: true,
    isSymptom: true,
  },
  'liveness-untested': {
    message: ['no run gave {invariants} enough time without faults'],
    remedies: [
      { text: 'end the faults earlier', with: ['faults'] },
      { ...LONGER_RUN, without: ['excusedStall'] },
      MORE_RUNS,
      SKIP,
    ],
    grade: 'if-asked',
    mayBeBadLuck: true,
  },
  'progress-stalled': {
    message: [
      'after the faults, a running member stayed behind the others in {runs} of {checked} checks;',
      'write `invariants: [{invariant}]` if every member must learn each decision,',
      'or `invariants: [liveness/cluster-decides]` if some may wait, as in PBFT,',
      'or `skip: [{invariant}]` if only the leader learns',
    ],
    grade: 'untested',
    isAboutStep: true,
  },
  'progress-left-open': {
    message: [
      '{invariant} got no answer in {runs} of the runs, and could have failed in only {checked};',
      'it needs time until its deadline: shorten the timeouts, or raise the duration or',
      '`max_events`; consensus also needs a running quorum of known members',
    ],
    remedies: [{ text: 'observe `electorates`', without: ['electorates'] }],
    grade: 'thin',
  },
  'never-exercised': {
    message: [
      'no run exercised {invariants}:',
      {
        text: 'there was never anything to check',
        instead: {
          loneDecisions: 'agreement needs two nodes that decide at one position, but only one did',
        },
      },
    ],
    remedies: [
      {
        text: 'add the faults or requests that exercise it',
        instead: {
          loneDecisions:
            'let the others learn the decision, ' +
            'or replace it with an invariant that at most one node decides',
        },
      },
      SKIP,
    ],
    grade: 'if-asked',
    mayBeBadLuck: true,
  },
  'violated-while-node-down': {
    message: [
      '{invariant} is violated while a node stays down;',
      'give it `needsOnlyQuorum: true` if it must hold then,',
      'and otherwise `needsOnlyQuorum: false`',
    ],
    grade: 'note',
    isAboutStep: true,
  },
  'end-unreached': {
    message: ['no run reached its end, so `atEnd` of {invariants} was never called'],
    remedies: ['shorten the duration', 'raise `max_events`', SKIP],
    grade: 'if-asked',
    mayBeBadLuck: true,
  },
  'holds-vacuously': {
    message: ['{invariants} had nothing to check'],
    remedies: [
      { text: 'add the requests, faults or time that exercise the property', instead: TIMEOUTS },
      { ...SKIP, text: 'list it under `skip`' },
    ],
    grade: 'if-asked',
    mayBeBadLuck: true,
  },
  'default-clients-unserved': {
    message: ['no operation of the default clients was confirmed in {durationMs}'],
    remedies: [
      TIME_TO_DECIDE,
      FEWER_FAULTS,
      LESS_LOSS,
      'turn the clients off with `workload: { clients: 0 }`',
    ],
    grade: 'untested',
    mayBeBadLuck: true,
  },
  'not-shown': {
    message: ['the scenario is to show {missing}, which did not happen {when}'],
    remedies: [
      { text: 'change its faults', with: ['plannedFaults'] },
      { text: 'change its schedule', with: ['schedule'] },
      { text: 'change its duration or seed', without: ['stopAfterSchedule'], instead: TIMEOUTS },
      'delete the line `shows: [{shows}]` if that is no longer its point',
    ],
    grade: 'if-asked',
  },
  'not-reached': {
    message: [
      '{wanted} was not reached in {extent}, which does not show that it cannot happen;',
      '{remedy}',
    ],
    grade: 'untested',
  },
  unreachable: {
    message: [
      '{wanted} is unreachable within these bounds: it holds in none of their {states} states;',
      'raise --bounds to look further',
    ],
    grade: 'untested',
  },
  'few-runs-decided': {
    message: [
      'only {decided} of {runs} runs decided anything, so the others had no decisions to compare',
    ],
    remedies: [
      {
        text: 'observe `role` so that commands go to a leader',
        without: ['leader', 'raftLog'],
        instead: { role: "give a node that takes commands the role 'leader'" },
      },
      { text: 'observe `quorum` unless it is a majority', without: ['quorum', 'raftLog'] },
      { text: 'include any no-ops in `decisions`', without: ['raftLog'] },
      { text: 'raise `bounds.requests`', with: ['requestBound'] },
      'look for a bug that stops progress',
    ],
    grade: 'thin',
  },
  'voting-unconfirmed': {
    message: ['consensus/voting saw a step ({rule}) that is wrong {condition}'],
    grade: 'untested',
  },
  'voting-excused': {
    message: ['consensus/voting excused a wrong step in {runs} of the runs'],
    remedies: [
      { text: 'leave out the faults with which a disk loses synced data', with: ['diskFaults'] },
      {
        text: 'check `quorum`: two quorums must share a node that is not Byzantine',
        with: ['byzantineNodes'],
      },
    ],
    grade: 'note',
  },
  'few-leader-changes': {
    message: [
      'only {decided} of {runs} runs decided anything after a change of leader,',
      'so that is hardly tested',
    ],
    remedies: [
      'check that a node times out and takes over',
      { text: 'check that `faults` allows it', with: ['faultModel'] },
      { text: 'check that `bounds` allows it', with: ['bounds'] },
      'observe no `role` if the leader is fixed',
    ],
    grade: 'thin',
  },
  'nothing-decided': {
    message: ['no node decided anything, so the invariants about decisions had nothing to check'],
    remedies: [
      { text: 'add `workload: { clients: 3 }` or a request', without: ['clients', 'requests'] },
      TIME_TO_DECIDE,
      FEWER_FAULTS,
      LESS_LOSS,
      { text: 'check that `decided` of observe() rises', with: ['ownCode'] },
      STANDSTILL,
    ],
    grade: 'if-asked',
    mayBeBadLuck: true,
  },
  'finally-never-ran': {
    message: [
      'finally never ran:',
      {
        text: 'no run reached its end with every simulated service up',
        instead: {
          faults:
            'at the end of every run, a fault was still active or a simulated service was down',
        },
      },
    ],
    remedies: [LONGER_RUN],
    grade: 'untested',
    variesByRun: true,
  },
  'sometimes-never-true': {
    message: ['{invariant} was true in no run'],
    remedies: [
      'check that the programs get that far within the duration (10 s by default)',
      'allow more faults',
      MORE_RUNS,
    ],
    grade: 'untested',
    needsLog: true,
  },
  'eventually-had-no-time': {
    message: ['{invariant} never became true, but had too little time to do so'],
    remedies: [LONGER_RUN],
    grade: 'untested',
    mayBeBadLuck: true,
    variesByRun: true,
  },
  'value-never-observed': {
    message: [
      'rules read {names}, which no program ever observed;',
      'check the spelling. For an optional field whose name the program computes,',
      "test `'name' in program`",
    ],
    grade: 'untested',
  },
  'value-read-of-list': {
    message: [
      'rules read {names}, but a program is a list of its instances;',
      'use `every` or `some`',
    ],
    grade: 'untested',
  },
  'value-only-in-code': {
    message: [
      'rules read {names}, which no run showed;',
      'unless that happens only on error, check the spelling, and that the program gets that far.',
      'Otherwise observe it as false at the start',
    ],
    grade: 'thin',
  },
  'rule-field-missing': {
    message: ['{rule} reads {field}, which was never observed;', '{remedy}'],
    grade: 'untested',
    mayBeBadLuck: true,
  },
  'rule-value-unknown': {
    message: [
      '{rule} compares {field} with {value}, which it never was;',
      'its values include {values}.',
      'Correct the rule, or write `skip: [{rule}]`',
    ],
    grade: 'untested',
    mayBeBadLuck: true,
  },
  'rule-field-misused': {
    message: ['{rule} uses {field} {how}'],
    grade: 'untested',
  },
  'rule-keeps-state': {
    message: [
      '{rule} {how}, so it mixes the states of all runs;',
      'a rule has no memory: observe what it must remember, or write a monitor',
    ],
    grade: 'untested',
  },
  'rule-node-unknown': {
    message: [
      '{rule} compares {field} with {value}, which is no node;',
      'the nodes include {values}',
    ],
    grade: 'untested',
  },
  'rule-may-be-wrong': {
    message: ['{doubt}', '(this is a guess, and changes no verdict)'],
    grade: 'note',
  },
  'rule-not-checked': {
    message: ['the rule "{title}" of {module} is not checked;', '{remedy}'],
    grade: 'untested',
  },
  'note-never-made': {
    message: ["finally reads noted('{name}'), but no client notes it;", 'check the spelling'],
    grade: 'untested',
  },
  'rules-in-test': {
    meaning: [
      'A saved scenario has rules that use variables of the test that saved it.',
      'Run that test.',
    ],
    grade: 'untested',
  },
  'invariants-untested': {
    meaning: [
      'A single run ended before invariants that it must decide were tested.',
      'Raise the duration or `max_events`.',
    ],
    grade: 'untested',
  },
  'symbol-not-compared': {
    message: [
      'the {values} of two nodes differ only under {field}, which Schism does not compare;',
      'give them a toJSON that returns what the nodes must agree on',
    ],
    grade: 'untested',
  },
} as const satisfies Record<string, Row>;
