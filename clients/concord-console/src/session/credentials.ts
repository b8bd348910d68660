import keeperUrl from "./keeper?worker&url";

export interface Credentials {
    token: string;
    /** Set after a login at a provider that has issued a refresh token. */
    renewal?: { refreshToken: string; at: number };
}

const KEEPER_TIMEOUT_MILLIS = 2_000;

// With extendedLifetime, the worker outlives a reload of the only tab. A browser without shared workers has a login for each tab.
const options = { name: "concord-login", extendedLifetime: true };
const keeper = typeof SharedWorker === "undefined" ? undefined : new SharedWorker(keeperUrl, options).port;
const listeners = new Set<(now: Credentials | null) => void>();
let credentials: Credentials | null = null;

function accept(received: Credentials | null) {
    const changed = received?.token !== credentials?.token;
    credentials = received;
    if (changed) listeners.forEach((listener) => listener(received));
}

if (keeper) keeper.onmessage = ({ data }: MessageEvent<Credentials | null>) => accept(data);

export function knownCredentials(): Credentials | null {
    return credentials;
}

/** Returns the credentials after all changes that other tabs have made. */
export async function sharedCredentials(): Promise<Credentials | null> {
    if (keeper) {
        await new Promise((resolve) => {
            keeper.addEventListener("message", resolve, { once: true });
            keeper.postMessage("ask");
            setTimeout(resolve, KEEPER_TIMEOUT_MILLIS);
        });
    }
    return credentials;
}

/** Logs all tabs in, or out with null. */
export function setCredentials(changed: Credentials | null) {
    keeper?.postMessage(changed);
    accept(changed);
}

export function onCredentials(listener: (now: Credentials | null) => void) {
    listeners.add(listener);
}
