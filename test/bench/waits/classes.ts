/** The classes whose passing tests the benchmark times. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { editorOf } from '../../corpus/edits.ts';
import { LIBRARIES } from '../../corpus/libraries.ts';
import { byzantineTests, CLIENTS, crashTests } from '../../corpus/right-class.ts';
import { writeClass, type RightClass } from '../../corpus/right-class.ts';

const node = editorOf('node.ts');

const CLASSES: Readonly<Record<string, RightClass>> = {
  guide: { folder: 'examples/consensus', module: 'node.ts', tests: crashTests(CLIENTS) },
  'pbft-class': { ...LIBRARIES.pbft, tests: byzantineTests().slice(1) },
  'async-class': {
    ...LIBRARIES['call-raft'],
    edits: [
      node.before(
        'class Raft {',
        "import { freeze } from 'immer';\nenum Role { first = 'follower' }",
      ),
      node.replace("role = 'follower';\n  term = 0;", 'role: string = Role.first;\n  term = 0;'),
      node.replace('push({ term, command })', 'push(freeze({ term, command }))'),
    ],
  },
};

/** Writes each class into the folder `NAME`, and the subjects of its test to `NAME.json`. */
export function writeClasses(project: string): void {
  for (const [name, right] of Object.entries(CLASSES)) {
    const subjects = writeClass(join(project, name), right);
    writeFileSync(join(project, `${name}.json`), JSON.stringify(subjects));
  }
}
