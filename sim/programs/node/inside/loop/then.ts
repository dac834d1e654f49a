/**
 * V8 queues a promise reaction in the realm of its handler. If the handler is one of Node's
 * functions, as in `.then(Buffer.from)`, the reaction would wait in the host's queue until the run
 * is over. So such handlers are wrapped.
 */
type Handler = ((value: unknown) => unknown) | null | undefined;

// oxlint-disable-next-line typescript/unbound-method -- it is called with its promise.
const { then } = Promise.prototype;
const { getPrototypeOf } = Object;
const ownFunctions = Function.prototype;

const inRealm = (handler: Handler): Handler =>
  typeof handler !== 'function' || getPrototypeOf(handler) === ownFunctions
    ? handler
    : (value) => handler(value);

const methods = {
  // oxlint-disable-next-line unicorn/no-thenable -- it replaces the method of promises.
  then(this: Promise<unknown>, onValue: Handler, onError: Handler): Promise<unknown> {
    return then.call(this, inRealm(onValue), inRealm(onError));
  },
};
void Object.assign(Promise.prototype, methods);
