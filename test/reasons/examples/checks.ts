/** Checks that are off, undecided or blind. */
import { tickets } from '../../pipeline/table/sources.ts';
import { run, search, type Example, type Examples } from '../example.ts';
import { ALONE, own, OWN } from './modules.ts';

/** A store on one node. It confirms a delete, and keeps the key. */
const IGNORING_DELETES = `export default (host) => {
  const data = host.disk.read() ?? {};
  return {
    receive() {},
    submit({ type, key, value }) {
      if (type === 'get') return data[key] ?? null;
      if (type === 'put') data[key] = value;
      host.disk.writeSync(data);
      return null;
    },
    observe: () => ({}),
  };
};`;

export function causalStore(deletes: number, fields: object = {}, runs = 16): Example {
  const workload = { clients: 2, operations: { kind: 'map', keys: 3, deletes } };
  const scenario = { ...ALONE, duration: '300ms', workload, consistency_requirement: 'causal' };
  return search(runs, { ...scenario, ...fields }, own(IGNORING_DELETES));
}

/** All nodes agree, and each has a rule of its own. */
/** Its check looks only at the end of a run. In some runs a timer fires all the time. */
export function sometimesBusy(fields: object): Example {
  const source = `${tickets('right')}
    invariants.splice(0, 3, invariant('closed', () => true, {}, { atEnd: () => null }));
    const { start } = protocol;
    protocol.start = (durable, options, effects) => {
      if (effects.choose(4) === 0) effects.setTimer('flood', 1, 1);
      return start(durable, options, effects);
    };
    protocol.onTimer.flood = (_state, effects) => effects.setTimer('flood', 1, 1);`;
  return search(12, { ...ALONE, duration: '1s', allowed_faults: [], ...fields }, own(source));
}

/** Its monitor of progress reads the state of every node, also of one that is down. */
const READING_ALL = `export const protocol = {
    name: 'beats',
    takesPuts: false,
    durable: [],
    start(_durable, _options, effects) {
      effects.setTimer('beat', 400, 500);
      return { beats: 0 };
    },
    onTimer: { beat: (state) => void state.beats++ },
    onMessage: {},
    onRequest() {},
    observe: () => ({ decided: 1, log: null, quorum: 2 }),
  };
  const create = (judged = false) => ({
    judged,
    afterEvent({ nodes, faultsPending, now, lastFaultAt }) {
      const isQuiet = faultsPending === 0 && now > lastFaultAt;
      if (isQuiet) this.judged = nodes.every(({ state }) => state.beats > 0);
      return null;
    },
    fork() {
      return create(this.judged);
    },
  });
  export const invariants = [
    { id: 'beats/all', kind: 'eventually', title: 'all nodes beat', create: () => create() },
  ];`;

/** One node that votes for each command and decides it. `options.slip` names its mistake. */
const SLIPPING = `export const defaultOptions = { slip: 'none' };
  export default (host) => {
    const { slip } = host.options;
    const log = host.disk.read() ?? [];
    const recurse = () => recurse();
    function refuse(error, name) {
      throw Object.assign(new Error(error), name && { name });
    }
    function append(value) {
      log.push({ value });
      host.disk.writeSync(log);
    }
    return {
      receive() {},
      submit({ type, value }) {
        if (type === 'put') append(value);
        else if (slip === 'overflows') recurse();
        else if (slip === 'asserts') refuse('entry ' + log.length + ' is missing');
        else if (slip === 'has no effect') refuse('not now', 'NoEffect');
        else if (slip === 'refuses some' && log.length % 2 === 0) refuse('not now');
        else append(slip === 'null' ? null : 'no-op');
        return null;
      },
      observe() {
        const values = log.map((one) => (slip === 'alike' ? { value: one.vaule } : one.value));
        const accepted = values.map((value) => ({ ballot: 1, value }));
        const isEmpty = slip === 'undefined' || (slip === 'late' && log.length === 0);
        const quorum = isEmpty ? undefined : 1;
        return { decisions: values, promised: 1, accepted, quorum };
      },
    };
  };
  export const searchRequests = () => [{ type: 'skip' }];`;

const DECIDING_ALONE = `export default ({ id }) => {
  const shown = { decisions: [], promised: 1, accepted: [] };
  if (id === 'n1') setTimeout(() => shown.accepted.push({ ballot: 1, value: 'x' }), 100);
  if (id === 'n1') setTimeout(() => shown.decisions.push('x'), 200);
  return { receive() {}, observe: () => shown };
};`;

export function slipping(slip: string, fields: object = {}): Example {
  return search(12, { ...ALONE, options: { slip }, ...fields }, own(SLIPPING));
}

export function unfit(fields: object = {}): Example {
  const observe = "observe: () => ({ decisions: [1], lastApplied: 'first', appliedData: {} })";
  return run({ ...OWN, ...fields }, own(`export default () => ({ receive() {}, ${observe} });`));
}

export const ofChecks: Examples = {
  'checker-gave-up': causalStore(0.2),
  'check-cut-short': sometimesBusy({ max_events: 500 }),
  'added-phase-abandoned': search(32, OWN, own(READING_ALL)),
  'field-always-undefined': slipping('undefined'),
  'decisions-all-alike': slipping('alike'),
  'vote-for-null': slipping('null'),
  'voting-unconfirmed': run(OWN, own(DECIDING_ALONE)),
  'command-always-threw': slipping('asserts'),
  'fields-unfit': unfit(),
};
