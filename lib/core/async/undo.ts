import { messageOf } from '../errors/errors.ts';

interface UndoAction {
  readonly label: string;
  readonly run: () => Promise<unknown>;
}

/**
 * A stack of undo actions. Each is registered before the change that it undoes, and removed once it
 * has run. `unwind` runs the remaining ones in reverse order.
 */
export class UndoStack {
  readonly #actions: UndoAction[] = [];

  /**
   * Registers an undo action and returns a function that runs it early. Later calls of that
   * function do nothing.
   */
  defer(label: string, run: () => Promise<unknown>): () => Promise<void> {
    const action = { label, run };
    this.#actions.push(action);
    return async () => {
      const index = this.#actions.indexOf(action);
      if (index === -1) return;
      await run();
      this.#actions.splice(this.#actions.indexOf(action), 1);
    };
  }

  /** Runs all remaining actions. A failure does not stop the others. */
  async unwind(): Promise<void> {
    const failures: Error[] = [];
    for (let action = this.#actions.pop(); action !== undefined; action = this.#actions.pop()) {
      const { label, run } = action;
      await run().catch((cause: unknown) => {
        failures.push(new Error(`undo ${label}: ${messageOf(cause)}`, { cause }));
      });
    }
    if (failures.length > 0) throw new AggregateError(failures, 'some undo actions failed');
  }
}
