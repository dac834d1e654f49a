export default async function client({ http }) {
  await http('http://app').get('/');
}
