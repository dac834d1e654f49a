/** The codes about settings that had no effect, or that the cluster cannot meet. */
import { FEWER_CLIENTS, LONGER_RUN, MORE_RUNS } from '../remedies.ts';
import type { Row } from '../row.ts';

export const settingRows = {
  'requirement-no-clients': {
    message: [
      '{level} consistency was not checked, because there are no clients;',
      'add workload: { clients: 3 }, or remove consistency_requirement',
    ],
    grade: 'untested',
  },
  'requirement-no-operations': {
    message: [
      '{level} consistency was not checked: no operation was recorded;',
      'call `operation` in a client, or remove the requirement',
    ],
    grade: 'untested',
  },
  'requirement-no-reads': {
    message: [
      '{level} consistency was not checked: no run had a successful write,',
      'and reads well after its last write and fault',
    ],
    remedies: [
      { text: 'allow more timed runs', with: ['search'] },
      {
        text: 'set workload.final_reads and a duration that leaves time for them',
        instead: {
          exhaustiveSearch: 'run the default search',
          finalReads: 'choose a duration that leaves time for the final reads',
        },
      },
    ],
    grade: 'untested',
    mayBeBadLuck: true,
  },
  'requirement-undecided': {
    message: ['the check of {level} consistency reached no result in any run'],
    remedies: [
      FEWER_CLIENTS,
      {
        text: 'use operations with unique values, such as `register`',
        without: ['uniqueValues', 'exhaustiveSearch'],
      },
      { text: 'run the default search', with: ['exhaustiveSearch'] },
    ],
    grade: 'untested',
    mayBeBadLuck: true,
  },
  'requirement-skipped': {
    message: ['{level} consistency was not checked, because `skip` names it'],
    grade: 'note',
  },
  'needs-unmet': {
    message: ['this test lacks what it needs to show the effect of {name};', 'set {keys}'],
    grade: 'if-asked',
    mayBeBadLuck: true,
  },
  'rule-ignored': {
    message: [
      'the built-in protocol has no rule {names}, so it ran without that change;',
      'replace only the fields of its `paperRules`',
    ],
    grade: 'untested',
  },
  'option-doubtful': {
    message: ['options.{option}: {why}'],
    grade: 'note',
  },
  'timeout-too-short': {
    message: [
      '`{timeout}` may expire after {leastMs}, but the answers for which it waits take',
      '{neededMs}; raise it, or leave it out to get a default that suits the latency',
    ],
    grade: 'note',
  },
  'timeline-empty': {
    meaning: [
      'in a scenario, `faults: []` is an empty timeline, so a search injects the default faults',
      'delete the key to keep them, or write `faults: {}` for none',
    ],
    grade: 'note',
  },
  'regions-unused': {
    message: [
      'regions change nothing here, because every link has the same latency;',
      'add network_assumptions.region_latency_ms, or a fault that names a region',
    ],
    grade: 'note',
  },
  'region-not-tolerated': {
    message: [
      'the cluster cannot lose {regions}: such a region holds more nodes than may fail at once;',
      'use more regions, or raise failure_tolerance',
    ],
    grade: 'note',
  },
  'outages-unused': {
    message: ['no run reached the crash of {groups}'],
    remedies: [
      MORE_RUNS,
      { text: 'raise `max_events`', with: ['cutRuns'] },
      { ...LONGER_RUN, with: ['stopAfterSchedule'] },
    ],
    grade: 'note',
  },
  'unavailable-by-design': {
    message: [
      'the service may stop while the tolerated nodes are down: {cause};',
      'to keep serving, {alternative}',
    ],
    grade: 'note',
  },
  'unavailable-in-outage': {
    message: [
      'clients got less than half their earlier rate in the second half of the outage of {groups};',
      'look in the story for repeated elections, and compare `retry` and `options` with the advice',
    ],
    grade: 'note',
  },
  'problem-type-unused': {
    message: [
      'problem_type: {problem} changes nothing here, and {protocol} is made for another problem;',
      'remove `protocol` to get the advised one',
    ],
    grade: 'note',
  },
  'tolerance-unused': {
    message: ['no node failed, so failure_tolerance: {failures} was not tested'],
    remedies: [
      { text: 'run `schism search` on the scenario', instead: { search: MORE_RUNS.text } },
      {
        text: 'add faults: [crash]',
        without: ['crashFault'],
        instead: { plannedFaults: 'add a crash to the faults' },
      },
    ],
    grade: 'if-asked',
    mayBeBadLuck: true,
  },
  'tolerance-too-high': {
    message: [
      'with nodes: {nodes}, PBFT has a failure_tolerance of {tolerated}, not {failures},',
      'even if nodes only crash;',
      'use {needed} nodes, or lower failure_tolerance',
    ],
    grade: 'note',
  },
  'partitions-unused': {
    message: ['no partition cut off a message with partition_probability: {probability}'],
    remedies: [
      {
        text: 'run `schism search` on the scenario',
        instead: { oneNode: 'use more nodes', search: MORE_RUNS.text },
      },
      { text: 'raise that probability', without: ['oneNode', 'certainPartitions'] },
      { ...LONGER_RUN, without: ['oneNode'] },
    ],
    grade: 'if-asked',
    mayBeBadLuck: true,
  },
  'key-unused': {
    message: ['`{key}` has no effect {where};', 'remove it'],
    grade: 'note',
  },
  'shows-not-sought': {
    message: ['only `schism run` checks the `shows` of this file;', '{remedy}'],
    grade: 'note',
  },
  'initial-term-open': {
    message: [
      '`initial` lets {node} become a second leader of term {term}, even in a correct Raft;',
      'give every node a `term` of at least {term}',
    ],
    grade: 'note',
  },
  'spread-unused': {
    message: ['`spread` changes nothing with the latency shape {shape};', 'remove it'],
    grade: 'note',
  },
} as const satisfies Record<string, Row>;
