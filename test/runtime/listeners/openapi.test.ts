/**
 * The OpenAPI description of every bundled HTTP adapter is valid, and true of the running cluster.
 */
import { Validator } from '@seriousme/openapi-schema-validator';
import { expect, onTestFinished, test } from 'vitest';
import { models } from '../../models/models.ts';
import {
  type DescribedOperation,
  describedFetch,
  descriptionAt,
  expectValid,
} from './described.ts';
import { serve } from './serve.ts';

const selected = models
  .filter(({ run }) => run?.listen?.adapter.type === 'http')
  .map(({ name }) => name);

/** `ONLY` may select no protocol with an HTTP adapter. */
const names = selected.length > 0 ? selected : ['http'];

/** The request that an operation's examples describe. */
function exampleOf(
  template: string,
  method: string,
  operation: DescribedOperation,
): [string, RequestInit] {
  const valuesIn = (place: string): [string, string][] =>
    operation.parameters
      .filter((one) => one.in === place)
      .map(({ name, example }) => [name, String(example)]);
  const inPath = new Map(valuesIn('path'));
  expect([...inPath.keys()], `the parameters of ${template}`).toEqual(
    template.match(/(?<=\{)\w+/g) ?? [],
  );
  const path = template.replace(/\{(\w+)\}/g, (_, name) => encodeURI(inPath.get(name) ?? ''));
  const query = new URLSearchParams(valuesIn('query'));
  const headers = new Headers(valuesIn('header'));
  const [type, { example } = { example: undefined }] =
    Object.entries(operation.requestBody?.content ?? {})[0] ?? [];
  if (type !== undefined && !type.includes('*')) headers.set('Content-Type', type);
  const text = type?.endsWith('json') ? JSON.stringify(example) : String(example);
  const init = { method: method.toUpperCase(), headers, body: type === undefined ? null : text };
  return [query.size > 0 ? `${path}?${query}` : path, init];
}

test.for(names)('%s serves what its OpenAPI description says', async (name) => {
  const served = await serve(name, { tickMillis: 100 });
  onTestFinished(served.close);
  const description = await descriptionAt(served.url);
  expect(await new Validator().validate({ ...structuredClone(description) })).toEqual({
    valid: true,
  });
  const request = await describedFetch(served.url);
  expect(Object.keys(description.paths).length).toBeGreaterThan(1);
  for (const [template, operations] of Object.entries(description.paths))
    for (const [method, operation] of Object.entries(operations)) {
      const examples = [
        ...operation.parameters,
        ...Object.values(operation.requestBody?.content ?? {}),
      ];
      for (const { schema = {}, example } of examples) expectValid(description, schema, example);
      const response = await request(...exampleOf(template, method, operation));
      const label = `${method} ${template}: ${response.status} ${await response.text()}`;
      expect(label).not.toMatch(/: (400|500|503|504) |no route matches| allows [A-Z]{3}/);
    }
  expect(served.log).toEqual([]);
});
