import { UsageError } from '../core/errors.ts';
import type { ProcessorNeeds, Product } from '../core/product.ts';
import type { Recipe } from '../core/recipe.ts';
import type { Topology } from '../core/topology.ts';
import { cephProduct } from './ceph/product.ts';
import { controlPlaneProduct } from './control-plane/product.ts';
import { edgeProduct } from './edge/product.ts';
import { galera } from './galera/index.ts';
import { galeraProduct } from './galera/product.ts';
import { keystoneProduct } from './keystone/product.ts';
import { ledgerProduct } from './ledger/product.ts';
import { memcachedProduct } from './memcached/product.ts';
import { messagingProduct } from './messaging/product.ts';
import { pacemakerProduct } from './pacemaker/product.ts';
import { rabbitmqProduct } from './rabbitmq/product.ts';
import { redisProduct } from './redis/product.ts';

export { defaultsOf } from './defaults.ts';

/** Every product: whatever else knows of products reads it here. `defineProduct` adds others. */
export let products: readonly Product[] = [
  cephProduct,
  controlPlaneProduct,
  edgeProduct,
  galeraProduct,
  keystoneProduct,
  ledgerProduct,
  memcachedProduct,
  messagingProduct,
  pacemakerProduct,
  rabbitmqProduct,
  redisProduct,
];

/** The product whose system is called so; undefined of a system that belongs to another one, or to nobody. */
export const productNamed = (system: string): Product | undefined =>
  products.find(({ name }) => name === system);

/** What topologies need of the processors, by what they call themselves; of others nobody has measured it. */
export const processorNeeds = (): ReadonlyMap<string, ProcessorNeeds> =>
  new Map(
    products.flatMap(({ name, processor, processorOfLarger }) =>
      Object.entries({ ...(processor && { [name]: processor }), ...processorOfLarger }),
    ),
  );

const recipesOf = (all: readonly Product[]): readonly Recipe<Topology>[] =>
  all.map(({ topology }) => topology.recipe);

/** Every topology that a file of scenarios can name. */
export let topologies: readonly Recipe<Topology>[] = recipesOf(products);

const ours = new Set(products);

/**
 * One more product. A module may be loaded twice, by a suite and by a test: what is defined at one place is one product.
 *
 * @throws UsageError where the name is that of a product that comes with Blackstart, or of one from another place
 */
export function addProduct(product: Product): void {
  const { word } = product.topology.recipe;
  const namesakes = products.filter(
    ({ name, topology }) => name === product.name || topology.recipe.word === word,
  );
  if (namesakes.some((one) => ours.has(one))) {
    throw new UsageError(`expected a product with a name of its own, found '${product.name}'`, {
      hint: `These are taken: ${[...ours].map(({ name }) => name).join(', ')}.`,
    });
  }
  const [other] = namesakes.filter(({ definedAt }) => definedAt !== product.definedAt);
  if (other !== undefined) {
    throw new UsageError(
      `expected a product with a name of its own, found '${product.name}' at ${product.definedAt}: the name is taken by the one at ${other.definedAt}`,
      { hint: 'Give one of them another name, or import the one from the other file.' },
    );
  }
  // Its author says what it survives, one machine at a time: that may be the loss of one of two.
  const { promise } = product;
  const added = promise && { promise: { atOnce: () => 1, ...promise } };
  know([...products.filter((one) => !namesakes.includes(one)), { ...product, ...added }]);
}

/** For tests, which put back what they change. */
export const forgetOwnProducts = (): void => know([...ours]);

function know(all: readonly Product[]): void {
  products = all;
  topologies = recipesOf(all);
}

/** What a person begins with: it asks least of a host. */
export const beginnersTopology = (): Topology => galera();
