/**
 * The code that runs inside the realm. It is evaluated once in that context, before any program.
 */
import './errors.ts';
import './date.ts';
import './temporal.ts';
import './locale.ts';
import './bridge.ts';
import './loop/then.ts';
import { runtime } from '../runtime.ts';
import { installMath } from './math/index.ts';

installMath(runtime.context);
Math.random = () => (runtime.current === null ? 0.5 : runtime.current.random());

export { getCallSites, getStackWriter, recognizeHostValues, setStackWriter } from './errors.ts';
export { patchChannels } from './modules/diagnostics.ts';
export { claimGlobals, globalObject, globals, exposeLazyGlobals } from './globals.ts';
export { Instance } from './instance.ts';
export { itemsToLocaleString } from './locale.ts';
export { evaluate, load } from './loader.ts';
export { find, simulatedNames } from './modules/index.ts';
export { receiveDatagram } from './modules/dgram.ts';
export { webPart } from './modules/web.ts';
export { receive } from './net/index.ts';
export * as promises from './promises/index.ts';
export { afterWork } from './modules/thread-pool.ts';
export { runAdapter } from './phases/adapter.ts';
export { runClient } from './phases/client.ts';
export { pollHealth } from './phases/health.ts';
export { runReplica } from './phases/replica.ts';
export { ask } from './phases/questions.ts';
export { atomicsWait, refusedOfUrl, refusedUtilities } from './modules/refused.ts';
export { deprecate } from './modules/deprecated.ts';
export { CryptoKey, toCryptoKey } from './crypto/subtle.ts';
