/** Copies the link to what the stage shows. */
export function CopyLink() {
  return null;
}
