/** Tells a protocol's run event by event. It uses no Node API, because the viewer runs it too. */
export { Steps, type Scope } from './record.ts';
export { disturbs } from './cycle.ts';
export { lyingAtTimesText, MOST_PERIODS } from './lies.ts';
export { attempt, brief, isOnMessage } from './step.ts';
export { isHang, SHORT_RUN, type Told } from './tell.ts';
export { rowsOfLines } from './rows.ts';
export { framesText } from './text.ts';
export { restates } from './restated.ts';
