/**
 * One Kafka partition with acks=all and clean elections. n1 stands for the controller and
 * ZooKeeper, and the other nodes are brokers. Brokers sync their logs and fence fetches by epoch.
 *
 * The flaw: a follower truncates its log to its high watermark, which may lag. With `fixed`, it
 * asks the leader where its last epoch ends.
 */
import { agreement } from 'schism/engine';
import { toOthers } from './cluster.mjs';
import { answer, positionOf } from './requests.mjs';

export const defaultOptions = { fixed: false };
const CONTROLLER = 'n1';
const leads = (state) => state.leader === state.self;
const lastEpoch = (log) => log.at(-1)?.epoch ?? 0;
const upTo = (log, epoch) => log.filter((entry) => entry.epoch <= epoch);
const assignment = (state) => ({
  type: 'LeaderAndIsr',
  epoch: state.epoch,
  leader: state.leader,
  isr: [...state.isr],
});

function takeRole(state, effects) {
  state.offsets = {};
  state.truncating = false;
  if (!leads(state)) {
    // The flaw is to truncate at once. The fix asks the leader first.
    if (state.fixed) state.truncating = state.log.length > 0 && lastEpoch(state.log) < state.epoch;
    else state.log = state.log.slice(0, state.hw);
  }
  effects.persist();
  if (leads(state)) advance(state, effects);
  else fetch(state, effects);
}

function fetch(state, effects) {
  if (leads(state)) return;
  if (state.truncating)
    effects.send(state.leader, {
      type: 'OffsetForEpoch',
      epoch: state.epoch,
      asked: lastEpoch(state.log),
    });
  else effects.send(state.leader, { type: 'Fetch', epoch: state.epoch, offset: state.log.length });
  effects.setTimer('fetch', 50, 50);
}

function advance(state, effects) {
  const old = state.hw;
  const ends = state.isr.map((node) =>
    node === state.self ? state.log.length : (state.offsets[node] ?? 0),
  );
  state.hw = Math.max(old, Math.min(...ends));
  if (state.hw > old) effects.persist();
  for (let at = old; at < state.hw; at++) answer(state.log, at, effects);
}

export const protocol = {
  name: 'kafka-truncation',
  durable: ['epoch', 'leader', 'isr', 'log', 'hw'],
  start(durable, { fixed }, effects) {
    const brokers = effects.nodes.slice(1);
    const state = {
      fixed,
      self: effects.self,
      epoch: 1,
      leader: brokers[0],
      isr: brokers,
      log: [],
      hw: 0,
      ...durable,
    };
    if (effects.self === CONTROLLER) {
      for (const broker of brokers) effects.setTimer('session', 400, 400, broker);
    } else {
      effects.setTimer('heartbeat', 100, 100);
      takeRole(state, effects);
    }
    return state;
  },
  onTimer: {
    fetch,
    heartbeat(state, effects) {
      effects.send(CONTROLLER, { type: 'Heartbeat', epoch: state.epoch, isr: [...state.isr] });
      effects.setTimer('heartbeat', 100, 100);
    },
    session(state, effects, broker) {
      effects.setTimer('session', 400, 400, broker);
      if (!state.isr.includes(broker) || state.isr.length === 1) return;
      state.isr = state.isr.filter((node) => node !== broker);
      if (state.leader === broker) state.leader = state.isr[0];
      state.epoch++;
      effects.persist();
      toOthers(effects, assignment(state));
    },
  },
  onRequest(state, request, effects) {
    if (!leads(state))
      return effects.respond(request, {
        type: 'error',
        code: 'LEADER_NOT_FOUND',
        hint: state.leader,
      });
    const at = positionOf(state.log, request);
    if (at >= 0) return at < state.hw ? answer(state.log, at, effects) : undefined;
    state.log.push(Object.freeze({ epoch: state.epoch, request }));
    effects.persist();
    advance(state, effects);
  },
  onMessage: {
    Heartbeat(state, from, { epoch, isr }, effects) {
      effects.setTimer('session', 400, 400, from);
      if (epoch < state.epoch) return effects.send(from, assignment(state));
      if (from !== state.leader || isr.length <= state.isr.length) return;
      state.isr = [...isr]; // the leader has taken a follower back
      effects.persist();
    },
    LeaderAndIsr(state, _from, { epoch, leader, isr }, effects) {
      if (epoch <= state.epoch) return;
      Object.assign(state, { epoch, leader, isr: [...isr] });
      takeRole(state, effects);
    },
    Fetch(state, from, { epoch, offset }, effects) {
      if (!leads(state) || epoch !== state.epoch) return;
      state.offsets[from] = offset;
      if (
        !state.isr.includes(from) &&
        offset >= Math.max(state.hw, upTo(state.log, epoch - 1).length)
      ) {
        state.isr.push(from);
        effects.persist();
      }
      advance(state, effects);
      effects.send(from, {
        type: 'Records',
        epoch,
        offset,
        records: state.log.slice(offset),
        hw: state.hw,
      });
    },
    Records(state, _from, { epoch, offset, records, hw }, effects) {
      if (epoch !== state.epoch || state.truncating || offset !== state.log.length) return;
      if (records.length === 0 && hw <= state.hw) return;
      state.log.push(...records);
      state.hw = Math.max(state.hw, Math.min(hw, state.log.length));
      effects.persist();
      if (records.length > 0) fetch(state, effects);
    },
    OffsetForEpoch(state, from, { epoch, asked }, effects) {
      if (!leads(state) || epoch !== state.epoch) return;
      const prefix = upTo(state.log, asked);
      effects.send(from, {
        type: 'EpochEnd',
        epoch,
        asked,
        found: lastEpoch(prefix),
        end: prefix.length,
      });
    },
    EpochEnd(state, _from, { epoch, asked, found, end }, effects) {
      if (epoch !== state.epoch || !state.truncating || asked !== lastEpoch(state.log)) return;
      state.log = upTo(state.log, found).slice(0, end);
      state.truncating = state.log.length > 0 && lastEpoch(state.log) !== found;
      effects.persist();
      fetch(state, effects);
    },
  },
  observe(state) {
    return {
      role: state.self === CONTROLLER ? 'controller' : leads(state) ? 'leader' : 'follower',
      epoch: state.epoch,
      leads: leads(state),
      leader: state.leader,
      decided: state.hw,
      applied: state.hw,
      log: {
        firstIndex: 1,
        lastIndex: state.log.length,
        termAt: (i) => state.log[i - 1]?.epoch ?? 0,
      },
    };
  },
};

const committed = (state) =>
  state.log.slice(0, state.hw).map(({ request }) => `${request.client}-${request.sequence}`);
export const invariants = [agreement(committed, { id: 'kafka/committed-stays' })];
