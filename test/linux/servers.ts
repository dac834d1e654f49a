/** Opens the scenarios of real servers, for the bench and the soaks. */
import { readFileSync } from 'node:fs';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openScenario, type Subject } from '../../sim/load/run/index.ts';

const fileOf = (name: string) => `scenarios/servers/${name}.yaml`;

export async function opened(
  name: string,
  text = readFileSync(fileOf(name), 'utf8'),
): Promise<Subject> {
  const result = await openScenario(text, fileOf(name), catalogue);
  if (!result.ok) throw new Error(result.problems.map(({ message }) => message).join('\n'));
  return result.open;
}
