import { type Credentials, knownCredentials, setCredentials, sharedCredentials } from "./credentials";
import { type Provider, renew } from "./provider";

const RETRY_MILLIS = 5_000;

let provider: Provider | undefined;

export function renewAt(configured: Provider | undefined) {
    provider = configured;
}

function dueRenewal(credentials: Credentials | null) {
    return credentials?.renewal && credentials.renewal.at <= Date.now() ? credentials.renewal : undefined;
}

/** Returns the token for a request, and renews it first if that is due. */
export async function currentToken(): Promise<string | undefined> {
    // One tab at a time, because a provider may end the login when a refresh token is used twice.
    if (dueRenewal(knownCredentials())) await navigator.locks.request("concord-renewal", renewIfDue);
    return knownCredentials()?.token;
}

async function renewIfDue() {
    const old = await sharedCredentials();
    const renewal = dueRenewal(old);
    if (!provider || !old || !renewal) return;
    const renewed = await renew(provider, renewal.refreshToken).catch(() => ({
        token: old.token,
        renewal: { ...renewal, at: Date.now() + RETRY_MILLIS },
    }));
    // The user may have logged out in the meantime.
    if (knownCredentials()?.token === old.token) setCredentials(renewed ?? { token: old.token });
    await sharedCredentials();
}
