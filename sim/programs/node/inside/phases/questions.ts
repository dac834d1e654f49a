/** Calls the handler that a stand-in has registered for a request from the test. */
import type { Plain } from '../../../../engine/index.ts';
import { running } from '../../runtime.ts';

/** Reports the result as JSON, now or in a later tick. Without a handler, the result is null. */
export function ask(name: string, given: readonly Plain[]): void {
  const it = running();
  const call = async () => {
    const handler = it.own.handlers?.[name] as ((...all: Plain[]) => unknown) | undefined;
    return JSON.stringify((await handler?.(...given)) ?? null);
  };
  call().then(
    (json) => it.world.report?.(['answer', json]),
    (error: Error) => it.world.report?.(['refusal', error.message]),
  );
}
