import { configureGlobal } from 'fast-check';
import { forgetSecrets } from '../../lib/core/text/known-secrets.ts';

// A fixed seed gives every commit the same test cases, so a new failure is caused by the change.
configureGlobal({ seed: 21 });

// Test files share a process, and the secrets of one must not be masked in the files of the next.
forgetSecrets();
