import { configureGlobal } from 'fast-check';

// A fixed seed gives every commit the same test cases, so a new failure is caused by the change.
configureGlobal({ seed: 21 });
