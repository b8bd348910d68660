import createClient from "openapi-fetch";
import type { components, paths } from "../../target/openapi";
import { currentToken } from "../session/token";
import { withValuesAsText } from "./exact";
import { Failure } from "./failure";

export type Schemas = components["schemas"];
export type Entry = Schemas["Entry"];

/** Longer than the server's own timeout, so that its answer explains the failure. */
const TIMEOUT_MILLIS = 30_000;
const TAKES_CONSISTENCY = /\/v1\/(kv|history|namespaces|leases|locks|semaphores|elections|services|flags)\b/;

let readsStale = false;
let clockOffsetMillis = 0;

/** Makes reads use the node's own data, which works without a majority. */
export function readStale(stale: boolean) {
    readsStale = stale;
}

/** Returns the time of the server. The clock of the user's machine may be wrong. */
export function serverNow(): number {
    return Date.now() + clockOffsetMillis;
}

function adjustClock(date: string | null) {
    // The header has whole seconds, so only a larger difference is a wrong clock.
    const offset = Date.parse(date ?? "") + 500 - Date.now();
    if (Math.abs(offset - clockOffsetMillis) > 2_000) clockOffsetMillis = offset;
}

async function send(request: Request): Promise<Response> {
    const token = await currentToken();
    if (token) request.headers.set("Authorization", `Bearer ${token}`);
    const url = new URL(request.url);
    const stale = readsStale && request.method === "GET" && TAKES_CONSISTENCY.test(url.pathname);
    const signal = AbortSignal.any([request.signal, AbortSignal.timeout(TIMEOUT_MILLIS)]);
    let response: Response;
    let text: string;
    try {
        const target = stale ? `${request.url}${url.search ? "&" : "?"}consistency=stale` : request;
        response = await fetch(target, { headers: request.headers, signal, cache: "no-store", redirect: "error" });
        text = await response.text();
    } catch {
        throw Failure.noAnswer();
    }
    adjustClock(response.headers.get("Date"));
    if (!response.ok) throw Failure.of(response.status, text);
    const body = text && withValuesAsText(text);
    return new Response(body || null, { status: response.status, headers: response.headers });
}

/** The public HTTP API, with the user's token. A request that fails throws a `Failure`. */
export const api = createClient<paths>({
    baseUrl: new URL("..", location.href).href,
    headers: { Accept: "application/json" },
    fetch: send,
});

/** Returns the body of an answer. */
export async function body<T>(answer: Promise<{ data?: T }>): Promise<T> {
    const { data } = await answer;
    if (data === undefined) throw Failure.noAnswer();
    return data;
}
