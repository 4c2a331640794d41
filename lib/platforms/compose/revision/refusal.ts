import { UsageError } from '../../../core/errors/errors.ts';

/** A change that a server could take, and a run cannot. It says nothing about the change. */
export class NotApplicable extends UsageError {
  constructor(why: string) {
    super(why, { hint: 'docs/apply.md lists what a run cannot apply.' });
  }
}
