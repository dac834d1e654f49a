export default () => {
  const decisions = [];
  setTimeout(() => decisions.push(1), 100);
  return { receive() {}, observe: () => ({ decisions, promised: 0, accepted: [] }) };
};
