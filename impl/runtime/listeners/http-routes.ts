/** Finds the route of an HTTP request, or the error response if there is none. */
import type { HttpResponse, HttpRoute } from '../../adapter.ts';
import type { NamedValues } from '../../protocol.ts';

interface Match {
  readonly route: HttpRoute;
  readonly parameters: NamedValues<string>;
}

const allMethods = ['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS'];

/** The methods that a route serves. One for `*` also serves extension methods. */
export function methodsOf({ method }: HttpRoute): readonly string[] {
  if (method === '*') return allMethods;
  return method === 'GET' ? ['GET', 'HEAD'] : [method];
}

export function findRoute(
  routes: readonly HttpRoute[],
  method: string,
  path: string,
): Match | HttpResponse {
  const matches = routes.flatMap((route) => {
    const values = valuesIn(route.path, path);
    return values === undefined ? [] : [{ route, values }];
  });
  if (matches.length === 0)
    return { status: 404, problem: `no route matches ${path}; /openapi.json lists the routes` };
  const match = matches.find(
    ({ route }) => route.method === '*' || methodsOf(route).includes(method),
  );
  if (match === undefined) {
    const allowed = [...new Set(matches.flatMap(({ route }) => methodsOf(route)))].join(', ');
    return { status: 405, headers: [['Allow', allowed]], problem: `${path} allows ${allowed}` };
  }
  try {
    const decoded = match.values.map(([name, value]) => [name, decodeURIComponent(value)]);
    return { route: match.route, parameters: Object.fromEntries(decoded) };
  } catch {
    return { status: 400, problem: 'the path is not percent-encoded UTF-8' };
  }
}

/** The values of the template's parameters, or undefined if the path does not match. */
function valuesIn(template: string, path: string): readonly [string, string][] | undefined {
  const parts = template.split('/');
  const segments = path.split('/');
  const values: [string, string][] = [];
  for (const [at, part] of parts.entries()) {
    const segment = segments[at];
    const [, name, isRest] = /^\{(\w+)(\+)?\}$/.exec(part) ?? [];
    if (segment === undefined) return undefined;
    if (name === undefined) {
      if (segment !== part) return undefined;
    } else if (isRest !== undefined) return [...values, [name, segments.slice(at).join('/')]];
    else if (segment === '') return undefined;
    else values.push([name, segment]);
  }
  return parts.length === segments.length ? values : undefined;
}
