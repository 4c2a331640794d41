import type { Wording } from '../../../model/deployment/plan.ts';

export const WORDING: Wording = {
  project: 'Compose project',
  page: 'docs/guides/compose.md',
  start: 'docker compose up',
  hints: {
    unknownService:
      'Remove the name if the service is gone. A service with a profile is part of the project only if `profiles` names that profile.',
    noNetwork: 'Clients cannot reach a service with network_mode: none.',
    sharedMachine: 'Place them with `machines`; see docs/guides/compose.md.',
    strayAddress: 'With host networking, give each machine its `address`.',
    relativePath: 'The path is relative to the folder of the Compose file.',
    downAfterBoot: 'To need no operator, give them `restart: always`.',
  },
};
