import { z } from 'zod';

/** A text of this pattern that ends with a TCP port, such as `web:80`. */
export const addressLike = (pattern: RegExp, error: string): z.ZodString =>
  z
    .string()
    .regex(pattern, { error, abort: true })
    .refine(
      (text) => {
        const port = Number(text.split(':').at(-1));
        return port >= 1 && port <= 65_535;
      },
      { error: 'expected a port from 1 to 65535' },
    );
