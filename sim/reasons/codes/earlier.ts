/** The codes about failures that were found earlier: `known` and regression files. */
import type { Row } from '../row.ts';

export const earlierRows = {
  'known-ends-runs': {
    message: ['known failures ended {ended} of {runs} runs early, so little was tested'],
    remedies: [
      {
        text: 'leave out the requests that cause them',
        instead: { faults: 'leave out the requests or faults that cause them' },
      },
      { text: 'give their entries `continue: true`', with: ['continuableEntry'] },
    ],
    grade: 'untested',
  },
  'regression-undecided': {
    meaning: [
      'The runs near a regression file were cut short, or tested nothing.',
      'Allow more time. If its rule is gone for good, delete the file.',
    ],
    grade: 'untested',
  },
  'regression-unread': {
    meaning: [
      'A regression file could not be read, or needs a fault that the test no longer allows.',
      'Repair the file or allow the fault, as the message says, or delete the file.',
    ],
    grade: 'untested',
  },
  'known-failure': {
    meaning: [
      'Runs had a failure that `known` accepts. This is only ever a warning.',
      'Fix the bug, and then remove its entry.',
    ],
    grade: 'note',
  },
  'known-not-seen': {
    meaning: [
      'No run had the failure of an entry of `known`. This is only ever a warning.',
      'If the bug is fixed, remove its entry. If it is rare, keep it.',
    ],
    grade: 'note',
  },
  'known-too-wide': {
    meaning: [
      'An entry of `known` accepts failures whatever their cause. Only a warning.',
      'Replace it by the entry that a report prints without it, or by its key and a `message`.',
    ],
    grade: 'note',
  },
} as const satisfies Record<string, Row>;
