/** A `fetch` that checks each response against the OpenAPI description that the listener serves. */
import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect } from 'vitest';

type Content = Record<string, { readonly schema?: object; readonly example?: unknown }>;

export interface DescribedOperation {
  readonly parameters: readonly { name: string; in: string; example: unknown; schema: object }[];
  readonly requestBody?: { readonly content: Content };
  readonly responses: Record<string, { readonly content?: Content; readonly headers?: object }>;
}

export interface Description {
  readonly paths: Record<string, Record<string, DescribedOperation>>;
  readonly components: object;
}

const ajv = new Ajv2020({ validateFormats: false }).addKeyword('components');

export function expectValid({ components }: Description, schema: object, value: unknown): void {
  const validate = ajv.compile({ ...schema, components });
  expect(validate(value) ? [] : validate.errors, JSON.stringify(value)).toEqual([]);
}

export async function descriptionAt(url: string): Promise<Description> {
  return (await (await fetch(`${url}/openapi.json`)).json()) as Description;
}

/**
 * The returned function takes a path. It fails the test for an operation, status, header or body
 * that is not as described.
 */
export async function describedFetch(
  url: string,
): Promise<(target: string, init?: RequestInit) => Promise<Response>> {
  const description = await descriptionAt(url);
  return async (target, init = {}) => {
    const method = init.method ?? 'GET';
    const response = await fetch(`${url}${target}`, { redirect: 'manual', ...init });
    const label = `${method} ${target}: ${response.status}`;
    const { responses = {} } = operationFor(description, method, target) ?? {};
    const status = String(response.status);
    const described = responses[status] ?? responses[`${status[0]}XX`] ?? responses.default;
    expect(described, `${label} is not described`).toBeDefined();
    for (const name of Object.keys(described?.headers ?? {}))
      expect(response.headers.has(name), `${label} lacks ${name}`).toBe(true);
    const text = await response.clone().text();
    const content = described?.content ?? {};
    const [type = ''] = (response.headers.get('content-type') ?? '').split(';');
    const media = content[type] ?? content[`${type.split('/')[0]}/*`] ?? content['*/*'];
    if (Object.keys(content).length === 0) expect(text, `${label} has a body`).toBe('');
    else expect(media, `${label} has the media type "${type}"`).toBeDefined();
    if (media?.schema !== undefined) expectValid(description, media.schema, JSON.parse(text));
    return response;
  };
}

/** A parameter matches one segment. If no path matches so, a final parameter may match several. */
function operationFor(
  { paths }: Description,
  method: string,
  target: string,
): DescribedOperation | undefined {
  const [path = ''] = target.split('?');
  for (const last of ['[^/]+', '.*'])
    for (const [template, operations] of Object.entries(paths)) {
      const pattern = template.replace(/\{\w+\}$/, last).replace(/\{\w+\}/g, '[^/]+');
      const operation = operations[method.toLowerCase()];
      if (operation !== undefined && new RegExp(`^${pattern}$`).test(path)) return operation;
    }
  return undefined;
}
