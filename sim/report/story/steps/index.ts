/** Tells a protocol's run event by event. It uses no Node API, because the viewer runs it too. */
export { Steps } from './record.ts';
export { attempt, brief, isOnMessage } from './step.ts';
export { isHang, SHORT_RUN, type Told } from './tell.ts';
export { restates } from './restated.ts';
