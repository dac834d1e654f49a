/** Lua's `math.random`, with Redis' own generator. It gives the same numbers after each start. */
import type { Host } from './host.ts';
import { ScriptError, type HostFunction } from './machine.ts';

const multiplier = 0x5deece66dn;
const mask = 2n ** 48n - 1n;
const range = 2 ** 31 - 1;
const seeded = (seed: number) => (BigInt(Math.trunc(seed) >>> 0) << 16n) + 0x330en;

export function randomFunctions(host: () => Host): Readonly<Record<string, HostFunction>> {
  const next = () => {
    const { random } = host();
    random.state = (random.state * multiplier + 0xbn) & mask;
    return (Number(random.state >> 17n) % range) / range;
  };
  return {
    random(machine) {
      const fraction = next();
      const count = machine.top();
      const { lua, state } = machine;
      if (count > 2) throw new ScriptError('wrong number of arguments');
      if (count === 0) lua.lua_pushnumber(state, fraction);
      else {
        const low = count === 1 ? 1 : Math.trunc(machine.number(1));
        const high = Math.trunc(machine.number(count));
        if (low > high)
          throw new ScriptError(`bad argument #${count} to 'random' (interval is empty)`);
        lua.lua_pushnumber(state, Math.floor(fraction * (high - low + 1)) + low);
      }
      return 1;
    },
    randomseed(machine) {
      host().random.state = seeded(machine.number(1));
      return 0;
    },
  };
}
