/** The parser in front of the PBFT: whether data from the network has the type `Message`. */

type Test = (value: unknown) => boolean;

const isText: Test = (value) => typeof value === 'string';
const isCount: Test = (value) => Number.isSafeInteger(value) && Number(value) >= 0;
const isObject: Test = (value) => typeof value === 'object' && value !== null;

function listOf(isItem: Test): Test {
  return (value) => Array.isArray(value) && value.every(isItem);
}

function recordOf(fields: Record<string, Test>): Test {
  const tests = Object.entries(fields);
  return (value) =>
    isObject(value) && tests.every(([name, test]) => test(Reflect.get(value as object, name)));
}

function messageOf(type: string, fields: Record<string, Test>): Test {
  return recordOf({ type: (value) => value === type, ...fields });
}

const PROPOSAL = {
  view: isCount,
  sequence: isCount,
  request: (value: unknown) => value === null || isText(value),
};
const VOTE = { ...PROPOSAL, replica: isText, signature: isObject };

const isPrePrepare = messageOf('pre-prepare', VOTE);
const isPrepare = messageOf('prepare', VOTE);
const isCommit = messageOf('commit', VOTE);
const isViewChange = messageOf('view-change', {
  view: isCount,
  replica: isText,
  prepared: listOf(recordOf({ prePrepare: isPrePrepare, prepares: listOf(isPrepare) })),
  signature: isObject,
});

const MESSAGES = [
  isPrePrepare,
  isPrepare,
  isCommit,
  isViewChange,
  messageOf('request', { request: isText }),
  messageOf('new-view', {
    view: isCount,
    viewChanges: listOf(isViewChange),
    prePrepares: listOf(isPrePrepare),
    signature: isObject,
  }),
  messageOf('status', {
    view: isCount,
    changingView: (value) => typeof value === 'boolean',
    lastExecuted: isCount,
  }),
  messageOf('committed', {
    certificates: listOf(recordOf({ ...PROPOSAL, commits: listOf(isCommit) })),
  }),
];

export function isMessage(value: unknown): boolean {
  return MESSAGES.some((test) => test(value));
}
