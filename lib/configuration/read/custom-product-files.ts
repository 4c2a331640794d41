import { configFiles } from '../../core/model/copied-files.ts';
import type { Product } from '../../core/product/product.ts';
import { products } from '../../systems/index.ts';

/**
 * The product whose topology has a configuration file of this name. This is the only way to
 * recognize the files of a custom product. Undefined if two products have such a file, such as
 * `config.yml`.
 */
export function productWithFile(name: string): Product | undefined {
  const [found, ...others] = products.filter((product) => namesOf(product).has(name));
  return others.length === 0 ? found : undefined;
}

const known = new WeakMap<Product, ReadonlySet<string>>();

/** The names of a product's files. Cached, because a folder may have thousands of files. */
function namesOf(product: Product): ReadonlySet<string> {
  const names = known.get(product) ?? new Set(product.files === undefined ? [] : read(product));
  known.set(product, names);
  return names;
}

const read = ({ name, topology }: Product): readonly string[] =>
  topology.recipe
    .make({})
    .machines.flatMap(({ services }) => services)
    .filter(({ system }) => system === name)
    .flatMap(({ config }) =>
      configFiles(config).map(({ target }) => target.slice(`${config?.target}/`.length)),
    );
