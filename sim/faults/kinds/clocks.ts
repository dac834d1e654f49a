/** Clock faults. */
import { z } from 'zod';
import { formatDuration, nodeRefs, signedDuration } from '../../support/values/index.ts';
import { endClockStep, performClockDrift, performClockStep } from '../effects/clocks.ts';
import type { Fault } from '../fault.ts';
import { list, ms, percent, verb } from '../format.ts';
import { anyNode, atNodes, during, form, lasting } from './row.ts';
import type { Aim, Rows, TimedFault } from './row.ts';

/** `clock` makes jumps of up to 5 s, or the skew of up to 40 ms that a time server leaves. */
const JUMP_UNIT_US = 250_000;
const SKEW_UNIT_US = 2000;
const MOST_UNITS = 20;
export const MOST_CLOCK_ERROR_US = MOST_UNITS * JUMP_UNIT_US;

/** Jepsen's ranges: jumps of 4 ms to 262 s, and strobes that switch every 1 ms to 1 s. */
const SMALLEST_JUMP_US = 4000;
const JUMP_SIZES = 17;
const STROBE_PERIODS = 11;
/** Each jump of a strobe is an entry of the timeline, which the shrinker has to try. */
const MOST_STROBE_JUMPS = 16;

export const clockKinds = {
  'clock-step': {
    title: 'clocks jump forwards or backwards',
    ends: 'the jump is undone',
    family: 'clocks',
    appliesTo: 'clock',
    awaits: ({ nodes, byUs }) => (byUs === 0 ? [] : atNodes('wrong-time', nodes)),
    form: form(
      z
        .strictObject({
          nodes: nodeRefs,
          by: signedDuration.describe('How far the clock jumps: 500ms forwards, -2s back.'),
        })
        .describe('The clocks of these nodes jump.'),
      'nodes',
      ({ nodes, by }) => ({ kind: 'clock-step', nodes, byUs: by }),
    ),
    write: (fault) => ({ 'clock-step': { nodes: fault.nodes, by: formatDuration(fault.byUs) } }),
    perform: performClockStep,
    text: (fault) => `${clocks(fault.nodes)} by ${fault.byUs < 0 ? '' : '+'}${ms(fault.byUs)}`,
    end: { perform: endClockStep, text: ({ nodes }) => trueTime(nodes) },
    need: 'a wrong clock',
    aimed: {
      clock: (aim) => {
        const unitUs = aim.isSlight === true ? SKEW_UNIT_US : JUMP_UNIT_US;
        const byUs = (aim.variant & 1 ? unitUs : -unitUs) * (1 + ((aim.variant >> 1) % MOST_UNITS));
        return during(aim, { kind: 'clock-step', nodes: [aim.node], byUs });
      },
      'clock-bump': (aim) => during(aim, wideStep(aim)),
      'clock-strobe': strobe,
    },
    random: {
      part: 'clocks',
      faults: () => [
        lasting({ kind: 'clock-step', ...anyNode, byUs: 300_000 }, 100_000, 3_000_000),
        lasting({ kind: 'clock-step', ...anyNode, byUs: -300_000 }, 100_000, 3_000_000),
      ],
    },
  },
  'clock-drift': {
    title: 'clocks run fast or slow',
    ends: 'they run at the normal rate and keep their offset',
    family: 'clocks',
    appliesTo: 'clock rate',
    awaits: ({ nodes, ppm }) =>
      ppm === 0 ? [] : [...atNodes('wrong-rate', nodes), ...atNodes('wrong-time', nodes)],
    form: form(
      z
        .strictObject({
          nodes: nodeRefs,
          ppm: z
            .int()
            .min(-900_000)
            .max(10_000_000)
            .describe('Microseconds that the clock gains per second. Negative means slow.'),
        })
        .describe('The clocks of these nodes run fast or slow.'),
      'nodes',
      (value) => ({ kind: 'clock-drift', ...value }),
    ),
    write: ({ kind, ...value }) => ({ [kind]: value }),
    perform: performClockDrift,
    text: (fault) => driftText(list(fault.nodes), fault.nodes.length, fault.ppm),
    need: 'a wrong clock',
    random: {
      part: 'clocks',
      faults: () => [
        lasting({ kind: 'clock-drift', ...anyNode, ppm: 100_000 }, 500_000, 5_000_000),
        lasting({ kind: 'clock-drift', ...anyNode, ppm: -100_000 }, 500_000, 5_000_000),
      ],
    },
  },
} satisfies Partial<Rows>;

function wideStep({ node, variant }: Aim): Fault {
  const sizeUs = SMALLEST_JUMP_US << (variant % JUMP_SIZES);
  return { kind: 'clock-step', nodes: [node], byUs: variant & 1 ? sizeUs : -sizeUs };
}

/** The clock switches between a wrong time and the correct one. */
function strobe(aim: Aim): TimedFault[] {
  const forUs = Math.min(aim.forUs, 1000 << (aim.variant % STROBE_PERIODS));
  const jumps = Math.min(MOST_STROBE_JUMPS, Math.floor((aim.forUs + forUs) / (2 * forUs)));
  return Array.from({ length: jumps }, (_, i) =>
    during({ ...aim, atUs: aim.atUs + 2 * i * forUs, forUs }, wideStep(aim)),
  ).flat();
}

function clocks(nodes: readonly string[]): string {
  const which = verb(nodes.length, 'the clock', 'the clocks');
  return `${which} of ${list(nodes)} ${verb(nodes.length, 'jumps', 'jump')}`;
}

function driftText(names: string, many: number, ppm: number): string {
  const clock = `${verb(many, 'the clock', 'the clocks')} of ${names} ${verb(many, 'runs', 'run')}`;
  if (ppm === 0) return `${clock} at the normal rate again`;
  return `${clock} ${percent(Math.abs(ppm))} ${ppm < 0 ? 'slow' : 'fast'}`;
}

function trueTime(nodes: readonly string[]): string {
  const [clock, jumps] = nodes.length === 1 ? ['clock', 'jumps'] : ['clocks', 'jump'];
  return `the ${clock} of ${list(nodes)} ${jumps} back to the correct time`;
}
