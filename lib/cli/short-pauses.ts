// Runs while the heap is still small. Node reads all static imports of a program before it runs the first:
// one with many needs `node --import` for this file.
import { shortPauses } from '../engine/punctuality.ts';

shortPauses();
