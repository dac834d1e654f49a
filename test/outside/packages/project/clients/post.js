/** One request by any `fetch`. */
export async function post(n, { send = fetch, headers = {}, host = 'server' } = {}) {
  const response = await send(`http://${host}/square`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...headers },
    body: JSON.stringify({ n }),
    signal: AbortSignal.timeout(400),
  });
  if (!response.ok) throw new Error(`status ${response.status}`);
  return response.json();
}
