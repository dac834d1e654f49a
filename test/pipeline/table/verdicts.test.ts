/** Subjects × entry points: each cell has its verdict, and shows its gaps in every format. */
import { describe, expect, test } from 'vitest';
import type { Reason } from '../../../sim/reasons/index.ts';
import { temporaryFolder } from '../../cli/harness.ts';
import { isSoak } from '../../helpers/amount.ts';
import { isSampled } from '../../helpers/sample.ts';
import { slow } from '../../helpers/slow.ts';
import { campaignOf, columns, isTested, resultOf, type EntryName } from './entry-points.ts';
import { cellOf, gapsOf, inFolder, shows, type Result } from './results.ts';
import { BEHAVIOURS } from './sources.ts';
import { KINDS, writeSubject, type Kind, type Subject } from './subjects.ts';
import { verdicts } from './verdicts.ts';

const root = temporaryFolder();
const COSTLY: readonly Kind[] = ['Raft', 'class', 'program', 'service'];
const COVERED = /\d runs?, [\d.]+\w+ of virtual time; (?:no faults|faults: \d)/g;
const MODES = { lenient: {}, strict: { strict: true } } as const;

describe.each(KINDS)('%s', (kind) => {
  const rows = BEHAVIOURS.map((behaviour) => ({
    behaviour,
    subject: writeSubject(root, kind, behaviour),
  }));

  describe.each(['lenient', 'strict'] as const)('%s', (mode) => {
    const searches = new Map<Subject, Promise<Result>>();
    const inCampaign: Subject[] = [];
    let campaign: ReturnType<typeof campaignOf> | undefined;

    async function resultAt(name: EntryName, subject: Subject): Promise<Result> {
      if (name === 'campaign') {
        campaign ??= inFolder(root, () => campaignOf(inCampaign, MODES[mode]));
        return (await campaign)(subject);
      }
      if (name !== 'search') return resultOf(name, subject, MODES[mode]);
      const result = searches.get(subject) ?? resultOf(name, subject, MODES[mode]);
      searches.set(subject, result);
      return result;
    }

    /** A text must word its gaps as the JSON of `search` does, or else its own strict verdict. */
    async function knownGaps(result: Result, name: EntryName, subject: Subject): Promise<Reason[]> {
      if (result.verdict !== undefined || result.outcome === 'failed') return [];
      const { outcome, verdict } = await resultAt('search', subject);
      if (outcome !== 'failed') return gapsOf(verdict);
      return gapsOf((await resultOf(name, subject, MODES.strict)).verdict);
    }

    for (const { behaviour, subject } of rows) {
      const row = verdicts[kind][behaviour];
      for (const [column, [name]] of columns.entries()) {
        const cell = row[name] ?? row.all;
        if ('impossible' in cell) continue;
        const isException = name in row;
        if (!isException && !isTested(kind, name)) continue;
        // `strict` can only change a pass. Only the soak repeats the other costly cells with it.
        const canWait = name === 'campaign' || !cell.lenient.startsWith('passed');
        if (mode === 'strict' && COSTLY.includes(kind) && canWait && !isSoak) continue;

        // `npm test` has one failure of each kind of subject, and one at each entry point.
        const isShort = behaviour === 'wrong' && mode === 'lenient' && kind !== 'Raft';
        const place = KINDS.indexOf(kind) + BEHAVIOURS.indexOf(behaviour);
        const shift = mode === 'strict' ? 1 : 0;
        const isAlways = isShort || (behaviour === 'right' && name === 'search');
        if (!isAlways && !isSampled(2, place + shift, column)) continue;
        if (name === 'campaign') inCampaign.push(subject);

        (isShort ? test : slow)(`${behaviour}, ${name}: ${cell[mode]}`, async () => {
          const result = await resultAt(name, subject);
          const gaps = await knownGaps(result, name, subject);
          expect(cellOf(result, gaps)).toBe(cell[mode]);
          if (result.outcome !== 'failed') expectShown(result, gapsOf(result.verdict));
          // The report of a campaign has the other subjects too.
          if (name === 'campaign') return;
          if (result.outcome === 'passed' && result.text !== undefined) {
            expect(result.text.match(COVERED), 'what it covered').toHaveLength(1);
          }
          if (result.junit === undefined) return;
          expect(/<failure|<error/.test(result.junit), 'JUnit').toBe(result.outcome !== 'passed');
        });
      }
    }
  });
});

function expectShown({ text, junit }: Result, gaps: readonly Reason[]): void {
  for (const [format, output] of Object.entries({ text, junit })) {
    const hidden = gaps.filter((gap) => output !== undefined && !shows(output, gap));
    expect(
      hidden.map(({ code }) => code),
      `hidden in ${format}`,
    ).toEqual([]);
  }
}
