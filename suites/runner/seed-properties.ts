import { configureGlobal } from 'fast-check';

// A change is held against the same cases as the one before it: what fails then is its doing.
configureGlobal({ seed: 21 });
