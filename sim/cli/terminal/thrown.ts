/** An error that a user's module has thrown outside a handler. */
import { framesIn, frameText, inSource, isInOurs } from '../../support/package/index.ts';
import { UsageError, type UserProblem } from '../../support/io/index.ts';

/** An error in a user's module, with its source position. */
export class UserModuleError extends UsageError {
  override readonly problems: readonly UserProblem[];

  /** `text` is the message of the error, or of the run in which it was thrown. */
  constructor(error: Error, text: string) {
    const { stack = '' } = error.cause instanceof Error ? error.cause : error;
    const frames = framesIn(stack).map(inSource);
    const own = frames.find((frame) => !isInOurs(frame, ['sim/', 'invariants/']));
    super(own === undefined ? text : `${text}\n  thrown at ${frameText(own)}`);
    const { name: _name, ...place } = own?.line === undefined ? { name: '' } : own;
    this.problems = [{ message: text, ...place }];
  }
}
