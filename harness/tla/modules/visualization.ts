/**
 * The community modules that draw states and traces: SVG, GraphViz and ShiViz, and TLC's module
 * Toolbox.
 */
import { applyFunction, asFunction } from '../values/functions.ts';
import { emptyTuple, makeTuple, recordOf, str } from '../values/make.ts';
import { show } from '../values/print.ts';
import { argumentAt, type FunctionValue, imagesOf, type Value } from '../values/value.ts';
import { replacing } from './file-access.ts';
import { host } from './host.ts';
import { serializeText } from './io-utils.ts';
import {
  asText,
  binary,
  constant,
  type Native,
  type NativeModule,
  refused,
  ternary,
  unary,
  wrongArgument,
} from './native.ts';
import { combine } from './tlc.ts';

function element(name: Value, attrs: Value, children: Value, innerText: Value): Value {
  return recordOf({ name, attrs, children, innerText });
}

/** Coordinates become attributes, as text, and take precedence over `attrs`. */
function withCoordinates(coordinates: Readonly<Record<string, Value>>, attrs: Value): Value {
  const texts = Object.entries(coordinates).map(([name, value]) => [name, str(show(value))]);
  return combine(recordOf(Object.fromEntries(texts)), attrs);
}

/** An operator that takes the named coordinates and then further attributes. */
function shape(tag: string, names: readonly string[]): Native {
  const apply = (...args: Value[]): Value => {
    const coordinates = Object.fromEntries(names.map((name, i) => [name, args[i] as Value]));
    return element(
      str(tag),
      withCoordinates(coordinates, args.at(-1) as Value),
      emptyTuple,
      str(''),
    );
  };
  return { arity: names.length + 1, apply };
}

function text(x: Value, y: Value, content: Value, attrs: Value): Value {
  return element(str('text'), withCoordinates({ x, y }, attrs), emptyTuple, content);
}

function image(x: Value, y: Value, width: Value, height: Value, href: Value, attrs: Value): Value {
  const linked = combine(recordOf({ 'xlink:href': href }), attrs);
  const all = withCoordinates({ x, y, width, height }, linked);
  return element(str('image'), all, emptyTuple, str(''));
}

/** After the children come the four numbers of the view box, and further attributes. */
function svgDocument(children: Value, ...rest: Value[]): Value {
  const viewBox = rest.slice(0, 4).map((number) => show(number));
  const own = recordOf({
    'xmlns:xlink': str('http://www.w3.org/1999/xlink'),
    xmlns: str('http://www.w3.org/2000/svg'),
    viewBox: str(viewBox.join(' ')),
  });
  return element(str('svg'), combine(own, rest[4] as Value), makeTuple([children]), str(''));
}

function markup(elem: Value): string {
  const operator = 'SVGElemToString';
  const field = (name: string): Value => applyFunction(elem, str(name));
  const table = (name: string): FunctionValue => {
    const f = asFunction(field(name));
    if (f === undefined) throw wrongArgument(`field ${name}`, operator, 'a function', field(name));
    return f;
  };
  const attrs = table('attrs');
  const attributes = imagesOf(attrs).map((value, i) => {
    const name = asText(argumentAt(attrs, i), operator, 'attribute name');
    return ` ${name.replaceAll('_', '-')}='${asText(value, operator, `attribute ${name}`)}'`;
  });
  const tag = asText(field('name'), operator, 'field name');
  const inner = asText(field('innerText'), operator, 'field innerText')
    .replaceAll('<<', '&lt;&lt;')
    .replaceAll('>>', '&gt;&gt;');
  const children = imagesOf(table('children')).map(markup);
  return `<${tag}${attributes.join('')}>${inner}${children.join('')}</${tag}>`;
}

function integer(value: Value, operator: string): number {
  if (typeof value === 'number') return value;
  throw wrongArgument('argument', operator, 'an integer', value);
}

function divisor(value: Value, operator: string): number {
  if (value === 0) throw wrongArgument('last argument', operator, 'an integer other than 0', value);
  return integer(value, operator);
}

/** Rounds toward zero, as a cast does in Java. Adding 0 turns -0 into 0. */
function point(x: number, y: number): Value {
  return recordOf({ x: Math.trunc(x) + 0, y: Math.trunc(y) + 0 });
}

function ringNode(cx: Value, cy: Value, r: Value, n: Value, m: Value): Value {
  const operator = 'NodeOfRingNetwork';
  const angle = ((2 * Math.PI) / divisor(m, operator)) * integer(n, operator);
  const radius = integer(r, operator);
  return point(
    integer(cx, operator) + radius * Math.cos(angle),
    integer(cy, operator) + radius * Math.sin(angle),
  );
}

function pointOnLine(from: Value, to: Value, segment: Value): Value {
  const along = (axis: string): number => {
    const start = integer(applyFunction(from, str(axis)), 'PointOnLine');
    const end = integer(applyFunction(to, str(axis)), 'PointOnLine');
    return start + (end - start) / divisor(segment, 'PointOnLine');
  };
  return point(along('x'), along('y'));
}

function serializeFrame(elem: Value, prefix: Value, frame: Value): Value {
  const name = asText(prefix, 'SVGSerialize', 'second argument');
  const path = `${name}${show(frame).padStart(3, '0')}.svg`;
  return serializeText(path, markup(elem), 'SVGSerialize', replacing);
}

export const svg: NativeModule = {
  name: 'SVG',
  extends: [],
  operators: {
    SVGElem: { arity: 4, apply: element },
    Line: shape('line', ['x1', 'y1', 'x2', 'y2']),
    Circle: shape('circle', ['cx', 'cy', 'r']),
    Rect: shape('rect', ['x', 'y', 'width', 'height']),
    Text: { arity: 4, apply: text },
    Image: { arity: 6, apply: image },
    Group: binary((children, attrs) => element(str('g'), attrs, children, str(''))),
    Svg: binary((children, attrs) => element(str('svg'), attrs, children, str(''))),
    SVGDoc: { arity: 6, apply: svgDocument },
    SVGElemToString: unary((elem) => str(markup(elem))),
    NodeOfRingNetwork: { arity: 5, apply: ringNode },
    NodesOfDirectedMultiGraph: refused(
      'NodesOfDirectedMultiGraph',
      [0, 0, 0],
      'its layout comes from a Java library',
    ),
    PointOnLine: ternary(pointOnLine),
    SVGSerialize: ternary(serializeFrame),
  },
};

export const graphViz: NativeModule = {
  name: 'GraphViz',
  extends: [],
  operators: {
    DotDiGraph: refused('DotDiGraph', [0, 1, 1], "it names nodes by TLC's fingerprints"),
  },
};

const needsExplorer = "it needs the Toolbox's trace explorer";

export const toolbox: NativeModule = {
  name: 'Toolbox',
  extends: [],
  operators: {
    _TETrace: refused('_TETrace', [], needsExplorer),
    _TEPosition: constant(() => host().get('level') ?? 0),
  },
};

export const shiViz: NativeModule = {
  name: 'ShiViz',
  extends: ['Toolbox'],
  operators: {
    Host: refused('Host', [], needsExplorer),
    Clock: refused('Clock', [], needsExplorer),
  },
};
