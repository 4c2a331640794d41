/**
 * Shared memory is slower to allocate: a history with many small components would take three times
 * as long.
 */
const SHARED_FROM_BYTES = 65_536;

/**
 * Allocates a zeroed typed array as working memory for one check. Large arrays use shared memory,
 * although they are never shared.
 *
 * V8 marks the whole heap after every 64 MiB of ordinary array buffers. The caller's history is on
 * that heap, so a longer history causes both more marks and slower marks. Shared memory does not
 * count towards the 64 MiB. It is freed by the next mark, which the next history triggers. If V8
 * starts to count it, checks become slower but stay correct.
 */
export function scratch<T>(type: ArrayType<T>, length: number): T {
  const bytes = type.BYTES_PER_ELEMENT * length;
  return bytes < SHARED_FROM_BYTES ? new type(length) : new type(new SharedArrayBuffer(bytes));
}

interface ArrayType<T> {
  readonly BYTES_PER_ELEMENT: number;
  new (length: number): T;
  new (buffer: SharedArrayBuffer): T;
}
