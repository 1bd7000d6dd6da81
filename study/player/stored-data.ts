/** A protocol's data as the text that its script holds. Each event is written once: stories share most of theirs. */
import type { Event } from '../../harness/simulation/event.ts';
import type { ProtocolData } from './data.ts';

/** Two lines of JSON: all different events, and the data with their numbers. */
/** Stands for the next event of the list, where it first occurs. It packs better than numbers that count up. */
const next = -1;

export function storedData(data: ProtocolData): string {
  const places = new Map<string, number>();
  const placeOf = (event: Event): number => {
    const text = JSON.stringify(event);
    const place = places.get(text);
    if (place === undefined) places.set(text, places.size);
    return place ?? next;
  };
  const rest = JSON.stringify(data, (key, value) =>
    key === 'events' ? (value as readonly Event[]).map(placeOf) : value,
  );
  return `[${[...places.keys()].join()}]\n${rest}`;
}

export function readStoredData(text: string): ProtocolData {
  const [first = '', rest = ''] = text.split('\n');
  const events = JSON.parse(first) as readonly Event[];
  let count = 0;
  const eventAt = (place: number) => events[place === next ? count++ : place];
  return JSON.parse(rest, (key, value) =>
    key === 'events' ? (value as readonly number[]).map(eventAt) : value,
  ) as ProtocolData;
}
