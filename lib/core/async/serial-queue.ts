/**
 * Returns a function that runs tasks one at a time, in call order. A failed task does not block
 * later ones.
 */
export function serialQueue(): <T>(act: () => Promise<T>) => Promise<T> {
  let last: Promise<unknown> = Promise.resolve();
  return (act) => {
    const next = last.then(act, act);
    last = next.catch(() => 'the caller gets this error');
    return next;
  };
}
