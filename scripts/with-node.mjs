// Runs a command with another version of Node: node scripts/with-node.mjs vitest run test/engine
//
// Without a command it only installs that Node into .cache. If it cannot be installed, the script
// prints a notice and exits with 0, because that is not a failure of the project.

import { relative } from 'node:path';
import { fetchSecondNode, runWith, secondVersion } from './second-node.mjs';

const command = process.argv.slice(2);
const node = fetchSecondNode();

if (node === null) {
  console.log(`NOTICE: Node ${secondVersion} is not available; skipped: ${command.join(' ')}`);
} else {
  console.log(`Node ${secondVersion}: ${relative(process.cwd(), node)}`);
  if (command.length > 0) process.exitCode = runWith(node, command);
}
