// Must run while the heap is still small. Node loads all static imports of a program before it runs
// the first one, so a program with many imports needs `node --import` for this file.
import { useShortGcPauses } from '../platforms/docker/host/real-time.ts';

useShortGcPauses();
