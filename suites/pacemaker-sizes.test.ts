import { expect } from 'vitest';
import { pacemakerOf3 } from './pacemaker-sizes.ts';
import { passes, test } from './support/claims.ts';
import { shot } from './support/pacemaker.ts';

test(
  'three nodes lose one, or its nginx, in the time that their files foretell',
  passes(pacemakerOf3),
  (report) => expect(shot(report)).toHaveLength(2),
);
