// The rule of presence.yaml.
/** @type {import('schism/programs').Rules} */
export const always = {
  once: ({ room = [] }) => room.every((one) => one['guests'] !== 2),
};
