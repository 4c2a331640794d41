import { existsSync } from 'node:fs';
import { z } from 'zod';
import { file, fileOrFolder } from '../../../core/schema/folder.ts';

const text = z.string().min(1);

export const controllerOptions = {
  controller: z
    .strictObject({
      image: text
        .exactOptional()
        .describe(
          'A container image with Ansible (an execution environment). Default: none, if there are `requirements`.',
        ),
      requirements: text
        .exactOptional()
        .describe(
          'A requirements file for pip, relative to the first of `folders`. Default: none, if there is an `image`.',
        ),
      python: z
        .string({ error: "expected a version in quotes, such as '3.11'" })
        .regex(/^3\.(9|[1-9]\d)$/, { error: "expected a version from '3.9' on, such as '3.11'" })
        .exactOptional()
        .describe('The version of Python for the requirements. Default: 3.13.'),
      virtualEnv: text
        .exactOptional()
        .describe('The path at which scripts expect the virtual environment. Default: only PATH.'),
    })
    .refine((one) => ('image' in one ? Object.keys(one).length === 1 : 'requirements' in one), {
      error: 'expected either requirements, or only an image',
    })
    .exactOptional()
    .describe(
      'Your own Ansible; see docs/reference/ansible.md#your-own-ansible. Default: Ansible 13.',
    ),
  environment: z
    .array(z.string().regex(/^[a-zA-Z_]\w*(=|$)/, { error: 'expected NAME or NAME=value' }))
    .readonly()
    .exactOptional()
    .describe(
      'Environment variables for Ansible: NAME=value, or a NAME of your shell. Default: only ANSIBLE_CONFIG.',
    ),
  copyOf: z
    .array(fileOrFolder)
    .max(2)
    .readonly()
    .exactOptional()
    .describe(
      'Two paths: a copy of a folder, and the original. Ansible finds the copy under the path of the original. The gate sets this for its baseline. Default: no copy.',
    ),
};

/** A name such as `site.ha.deploy`. */
export const isCollectionPlaybook = (name: string): boolean =>
  /^\w+(\.[\w-]+){2,}$/.test(name) && !/\.(ya?ml|json)$/.test(name) && !existsSync(name);

/** A file, or the name of a collection's playbook. */
export const playbook = z.codec(text.meta({ title: 'file' }), z.string(), {
  decode: (written, { issues }) => {
    const { data, error } = file.safeDecode(written);
    for (const { message } of isCollectionPlaybook(written) ? [] : (error?.issues ?? []))
      issues.push({ code: 'custom', input: written, message });
    return data ?? written;
  },
  encode: (path) => (isCollectionPlaybook(path) ? path : file.encode(path)),
});
