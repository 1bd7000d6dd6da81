/** The picture of a cart: its numbered facts at each replica, with the gaps. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Cart, Fact } from '../../impl/calm-cart/cart.ts';
import type { Replica } from '../../impl/calm-cart/replica.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';

function factCell(fact: Fact | undefined): Cell {
  if (fact === undefined) return { text: 'missing', tone: 'faint' };
  if (fact.type === 'seal') return { text: 'seal', tone: 'solid' };
  return { text: `${fact.type} ${fact.item}`, group: fact.item, tone: 'solid' };
}

const factCells = (cart: Cart = new Map()): readonly Cell[] =>
  Array.from({ length: Math.max(0, ...cart.keys()) }, (_, index) => factCell(cart.get(index + 1)));

function picture(world: World): readonly Widget[] {
  const replicas = nodesWith<Replica>(world, 'unacknowledged');
  const carts = [...new Set(replicas.flatMap(({ state }) => [...state.carts.keys()]))].sort();
  return (carts.length > 0 ? carts : ['']).map((cart) => ({
    kind: 'log',
    title: `Facts of the cart ${cart}`.trim(),
    rows: replicas.map((node) => rowOf(node, '', factCells(node.state.carts.get(cart)))),
  }));
}

export const lesson: Lesson = { picture };
