import { once } from 'node:events';
import { serveStdio } from '@modelcontextprotocol/server/stdio';
import { Command } from 'commander';
import { packageFolder } from '../core/package-folder.ts';
import { callCommand } from '../mcp/call-command.ts';
import { mcpServer } from '../mcp/server.ts';
import { versionOf } from './version.ts';

/** `blackstart mcp`: the commands as tools, for as long as the client keeps the input open. */
export function mcpCommand(): Command {
  return new Command('mcp').addHelpText('after', EXAMPLES).action(async () => {
    const server = serveStdio(() => mcpServer(versionOf(packageFolder), callCommand));
    await Promise.race([once(process.stdin, 'close'), once(process, 'SIGTERM')]);
    await server.close();
  });
}

const EXAMPLES = `
Examples:
  blackstart mcp     a client starts this, and speaks the Model Context Protocol on its input and output`;
