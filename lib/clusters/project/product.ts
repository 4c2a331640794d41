import type { Product } from '../../model/product/product.ts';
import { deploymentPlatforms } from '../../platforms/index.ts';
import { deploymentTopology } from './topology.ts';

export const deploymentProducts = (isBuiltIn: (system: string) => boolean): readonly Product[] =>
  deploymentPlatforms.map((platform) => ({
    name: platform.name,
    topology: deploymentTopology(platform, isBuiltIn),
    settingsHint: `${platform.wording.page} describes the settings of a ${platform.wording.project}.`,
    usualMs: { cluster: 45_000, rejoin: 6_000 },
    promiseLacks: `expected the scenario file of a ${platform.wording.project}, such as blackstart.yaml, found only the name of the topology`,
  }));
