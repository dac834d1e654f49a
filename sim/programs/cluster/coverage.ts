/** Which code of a cluster counts when a pass says what has run. */
import type { AnyProtocol } from '../../engine/index.ts';
import { Coverage, type Instrumented } from '../node/index.ts';
import type { NodeSpec } from './protocol.ts';

/** The module of a client is a part of the test. */
export function withCoverage(protocol: AnyProtocol, specs: readonly NodeSpec[]): AnyProtocol {
  const clients = specs.filter(({ role }) => role?.ready === 'client').flatMap(codesOf);
  const testFiles = clients.map(({ file }) => file);
  return new Coverage(specs.flatMap(codesOf), testFiles).watch(protocol);
}

function codesOf({ versions }: NodeSpec): Instrumented[] {
  return versions.flatMap((one) => [one, ...(one.before ?? [])]).flatMap(({ code }) => code ?? []);
}
