/**
 * One page in the cache of a browser: specs/http-cache/TextbookHttpCache.tla as code. The browser
 * reuses the page while it is fresh, and then revalidates it with its ETag. Nodes do not crash,
 * and no message is lost.
 */
import { protocolOf } from '../lib/define-protocol.ts';
import { complete, send } from '../lib/effects.ts';
import type { Envelope, NodeId, Program, Protocol, Step, Time } from '../protocol.ts';

/** The freshness lifetime. A real origin states it in each response, as `max-age`. */
export const maxAgeTicks = 4;

interface Get extends Envelope {
  readonly type: 'Get';
  readonly id: number;
  /** The ETag of the page that the browser has. */
  readonly ifNoneMatch: number | null;
}

/** 200 OK. The number of a version stands for both its text and its ETag. */
interface Page extends Envelope {
  readonly type: 'Page';
  readonly id: number;
  readonly version: number;
}

/** 304 Not Modified. */
interface NotModified extends Envelope {
  readonly type: 'NotModified';
  readonly id: number;
}

const toOrigin = { source: 'browser', dest: 'origin' };
const toBrowser = { source: 'origin', dest: 'browser' };

// The origin

export interface Origin {
  /** The time at which each version appeared. The length is the current version. */
  readonly published: readonly number[];
}

/**
 * The browser is not told, and keeps its page for as long as that is fresh.
 * @spec TextbookHttpCache!Publish
 */
function publish(origin: Origin, now: number): Step<Origin> {
  const published = [...origin.published, now];
  return { state: { published }, effects: [complete({ type: 'ok', output: published.length })] };
}

/** @spec TextbookHttpCache!SendPage */
function sendPage(origin: Origin, { id }: Get): Step<Origin> {
  const page: Page = { type: 'Page', ...toBrowser, id, version: origin.published.length };
  return { state: origin, effects: [send(page)] };
}

/**
 * A 304 costs a round trip, but saves the transfer of the page.
 * @spec TextbookHttpCache!SendNotModified
 */
function sendNotModified(origin: Origin, { id, ifNoneMatch }: Get): Step<Origin> | undefined {
  if (ifNoneMatch !== origin.published.length) return undefined;
  return { state: origin, effects: [send({ type: 'NotModified', ...toBrowser, id })] };
}

const originProgram: Program<Origin> = {
  start: () => ({ state: { published: [0] }, effects: [] }),
  call: (origin, _, now: Time) => publish(origin, now.monotonic),
  receive: (origin, get: Get) => sendNotModified(origin, get) ?? sendPage(origin, get),
};

// The browser

interface Dated {
  readonly version: number;
  readonly at: number;
}

export interface Browser {
  /** The cached version, and the time from which its age counts. */
  readonly stored: Dated | null;
  /** How many requests it has sent, which is also the number of the latest. */
  readonly asked: number;
  /** The time of the request that it waits for. */
  readonly askedAt: number | null;
  /** The version that the user last got, and the time of that read. */
  readonly shown: Dated | null;
}

function show(browser: Browser, shown: Dated): Step<Browser> {
  return {
    state: { ...browser, shown },
    effects: [complete({ type: 'ok', output: shown.version })],
  };
}

/**
 * A fresh page is used without a request, even if the origin has replaced it meanwhile.
 * @spec TextbookHttpCache!Hit
 */
function hit(browser: Browser, now: number): Step<Browser> | undefined {
  const { stored } = browser;
  if (stored === null) return undefined;
  if (now - stored.at >= maxAgeTicks) return undefined;
  return show(browser, { version: stored.version, at: now });
}

/** @spec TextbookHttpCache!Ask */
function ask(browser: Browser, ifNoneMatch: number | null, now: number): Step<Browser> {
  const id = browser.asked + 1;
  const get: Get = { type: 'Get', ...toOrigin, id, ifNoneMatch };
  return { state: { ...browser, asked: id, askedAt: now }, effects: [send(get)] };
}

/** @spec TextbookHttpCache!Miss */
function miss(browser: Browser, now: number): Step<Browser> {
  return ask(browser, null, now);
}

/**
 * A stale page is often still current, so the browser keeps it and asks with its ETag.
 * @spec TextbookHttpCache!Revalidate
 */
function revalidate(browser: Browser, now: number): Step<Browser> | undefined {
  if (browser.stored === null) return undefined;
  return ask(browser, browser.stored.version, now);
}

/** The delay of the response is unknown, so the age counts from the request. */
function finish(browser: Browser, id: number, version: number): Step<Browser> | undefined {
  if (browser.askedAt === null) return undefined;
  if (id !== browser.asked) return undefined;
  const page = { version, at: browser.askedAt };
  return show({ ...browser, stored: page, askedAt: null }, page);
}

/** @spec TextbookHttpCache!ReceivePage */
function receivePage(browser: Browser, { id, version }: Page): Step<Browser> | undefined {
  return finish(browser, id, version);
}

/**
 * The stored page is fresh again.
 * @spec TextbookHttpCache!ReceiveNotModified
 */
function receiveNotModified(browser: Browser, { id }: NotModified): Step<Browser> | undefined {
  if (browser.stored === null) return undefined;
  return finish(browser, id, browser.stored.version);
}

const browserProgram: Program<Browser> = {
  start: () => ({ state: { stored: null, asked: 0, askedAt: null, shown: null }, effects: [] }),
  call: (browser, _, { monotonic: now }: Time) =>
    hit(browser, now) ?? revalidate(browser, now) ?? miss(browser, now),
  receive: (browser, message: Page | NotModified) =>
    message.type === 'Page' ? receivePage(browser, message) : receiveNotModified(browser, message),
};

/** The browser's call reads the page, and the origin's replaces it. Both return the version. */
export function textbookHttpCache(): Protocol {
  const programs = new Map<NodeId, Program<unknown>>();
  programs.set('browser', browserProgram).set('origin', originProgram);
  return { ...protocolOf('http-cache/textbook', programs, [...programs.keys()]), readsClock: true };
}
