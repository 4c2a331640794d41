import { enableCompileCache } from 'node:module';
import { homedir } from 'node:os';
import { join } from 'node:path';

// Enables Node's compile cache before the commands are imported. The cache is in the user's own
// folder (XDG base directory specification), because other users could plant code in Node's default
// one in /tmp. If the folder is not writable, nothing is cached. This file is JavaScript, because Node
// would load its TypeScript compiler for it at every start.
enableCompileCache(
  join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'blackstart', 'compiled'),
);
