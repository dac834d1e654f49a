/** Measures this thread's steppers. No process waits for them, so `time` leaves them out. */
import { readFileSync } from 'node:fs';
import { LOWEST, STEPPER_BASE } from '../../sim/programs/linux/address-space.ts';
import { callNumber } from '../../sim/programs/linux/call-names.ts';
import { Machine } from '../../sim/programs/linux/machine.ts';
import { Stepper } from '../../sim/programs/linux/stepper.ts';

/** The processor time of one real thread. */
export const secondsOf = (id: number | 'thread-self'): number =>
  parseInt(readFileSync(`/proc/${id}/schedstat`, 'latin1')) / 1e9;

const megabytesOf = (pid: number) =>
  Number(/RssAnon:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1]) / 1024;

class Meter {
  calls = 0;
  /** First starts of a node, which a snapshot saves. */
  boots = 0;
  secondsOfEnded = 0;
  readonly living = new Set<number>();

  seconds(): number {
    return [...this.living].reduce((sum, pid) => sum + secondsOf(pid), this.secondsOfEnded);
  }
  /** The memory of each living stepper, without mapped host files. The youngest is the last. */
  megabytes(): number[] {
    return [...this.living].map(megabytesOf);
  }
}

let installed: Meter | undefined;

/** Counts from its first call on. */
export function steppers(): Meter {
  if (installed !== undefined) return installed;
  const meter = (installed = new Meter());
  const fork = Reflect.get<Stepper, 'fork'>(Stepper.prototype, 'fork');
  const end = Reflect.get<Stepper, 'end'>(Stepper.prototype, 'end');
  const step = Reflect.get<Machine, 'step'>(Machine.prototype, 'step');
  Stepper.prototype.fork = function (this: Stepper) {
    const child = fork.call(this);
    meter.living.add(child.pid);
    return child;
  };
  Stepper.prototype.end = function (this: Stepper) {
    if (meter.living.delete(this.pid)) {
      // Most of the cost of an exit is this.
      this.call(callNumber('munmap'), LOWEST, STEPPER_BASE - LOWEST);
      meter.secondsOfEnded += secondsOf(this.pid);
    }
    end.call(this);
  };
  Machine.prototype.step = function (this: Machine, input, moment, outputs) {
    const { calls, options } = this.kernel;
    if (input.kind === 'start' && options.incarnation === 0) meter.boots++;
    step.call(this, input, moment, outputs);
    meter.calls += this.kernel.calls - calls;
  };
  return meter;
}

/** Of this process, with its compiler and garbage collector, and of the steppers. */
export function processorSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6 + steppers().seconds();
}
