import type Docker from 'dockerode';

/** Whether a text is anywhere in an image: in its history, in its settings, or in a layer that is not compressed. */
export async function imageHas(docker: Docker, tag: string, text: string): Promise<boolean> {
  const image = docker.getImage(tag);
  if (JSON.stringify([await image.inspect(), await image.history()]).includes(text)) return true;
  let rest = Buffer.alloc(0);
  for await (const chunk of await image.get()) {
    const bytes = Buffer.concat([rest, Buffer.from(chunk)]);
    if (bytes.includes(text)) return true;
    rest = bytes.subarray(-text.length);
  }
  return false;
}
