export const dynamic = 'force-dynamic';

export default function Page() {
  return <p>Rendered in {new Date().getFullYear()}</p>;
}
