/** The code about faults that were injected in vain. */
import { MORE_RUNS } from '../remedies.ts';
import type { Row } from '../row.ts';

export const hitRows = {
  'fault-hit-nothing': {
    message: ['the fault {kind} hit nothing: it needs {needs}'],
    remedies: [
      { text: 'use {advice}', with: ['otherKind'] },
      { text: 'give it another time or more of it', with: ['entryMayHit'] },
      { ...MORE_RUNS, with: ['drawnKindMayHit', 'runBudget'] },
      'remove it',
    ],
    grade: 'if-asked',
    mayBeBadLuck: true,
    isSymptom: true,
  },
} as const satisfies Record<string, Row>;
