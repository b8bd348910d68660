import * as oauth from "oauth4webapi";
import type { Credentials } from "./credentials";

/** The identity provider, from the settings of the node. */
export interface Provider {
    issuer: string;
    clientId: string;
    scope: string;
    audience?: string;
}

/** What survives the visit to the provider. It is worthless without the provider's code. */
interface Attempt {
    state: string;
    verifier: string;
    route: string;
}

const ATTEMPT = "concord-login";
const RENEW_AFTER_SHARE = 0.75;
const TIMEOUT_MILLIS = 10_000;

const redirectUri = () => new URL(".", location.href).href;

async function discover(provider: Provider) {
    const issuer = new URL(provider.issuer);
    const options = {
        // eslint-disable-next-line @typescript-eslint/no-deprecated -- The operator has chosen an issuer without TLS.
        [oauth.allowInsecureRequests]: issuer.protocol === "http:",
        signal: () => AbortSignal.timeout(TIMEOUT_MILLIS),
    };
    const response = await oauth.discoveryRequest(issuer, options).catch(() => {
        throw new Error(
            `The provider ${provider.issuer} does not answer, or does not allow the origin ${location.origin}.`,
        );
    });
    return {
        server: await oauth.processDiscoveryResponse(issuer, response),
        client: { client_id: provider.clientId },
        options,
    };
}

/** Sends the browser to the provider: the authorization code flow with PKCE. */
export async function beginLogin(provider: Provider): Promise<void> {
    if (!isSecureContext)
        throw new Error("A login at the provider needs HTTPS. Open the console at its HTTPS address.");
    const { server } = await discover(provider);
    const attempt: Attempt = {
        state: oauth.generateRandomState(),
        verifier: oauth.generateRandomCodeVerifier(),
        route: location.hash,
    };
    const url = new URL(server.authorization_endpoint ?? "");
    const parameters = {
        response_type: "code",
        client_id: provider.clientId,
        redirect_uri: redirectUri(),
        scope: provider.scope,
        state: attempt.state,
        code_challenge: await oauth.calculatePKCECodeChallenge(attempt.verifier),
        code_challenge_method: "S256",
        ...(provider.audience && { audience: provider.audience }),
    };
    for (const [name, value] of Object.entries(parameters)) url.searchParams.set(name, value);
    sessionStorage.setItem(ATTEMPT, JSON.stringify(attempt));
    location.assign(url);
}

/** Exchanges the provider's code for a token, and returns to the address at which the login began. */
export async function finishLogin(provider: Provider): Promise<Credentials> {
    const answer = new URL(location.href);
    const attempt = JSON.parse(sessionStorage.getItem(ATTEMPT) ?? "null") as Attempt | null;
    sessionStorage.removeItem(ATTEMPT);
    history.replaceState(null, "", redirectUri() + (attempt?.route ?? ""));
    if (!attempt) throw new Error("This login did not begin in this tab. Log in again.");
    const { server, client, options } = await discover(provider);
    try {
        const code = oauth.validateAuthResponse(server, client, answer, attempt.state);
        const response = await oauth.authorizationCodeGrantRequest(
            server,
            client,
            oauth.None(),
            code,
            redirectUri(),
            attempt.verifier,
            options,
        );
        return credentialsOf(await oauth.processAuthorizationCodeResponse(server, client, response));
    } catch (error) {
        if (!(error instanceof oauth.AuthorizationResponseError || error instanceof oauth.ResponseBodyError))
            throw error;
        throw new Error(`The provider has refused the login: ${error.error_description ?? error.error}`, {
            cause: error,
        });
    }
}

/** Returns new credentials, or null if the provider has ended the login. Throws if the provider does not answer. */
export async function renew(provider: Provider, refreshToken: string): Promise<Credentials | null> {
    const { server, client, options } = await discover(provider);
    const response = await oauth.refreshTokenGrantRequest(server, client, oauth.None(), refreshToken, options);
    if (response.status === 400 || response.status === 401) return null;
    return credentialsOf({
        refresh_token: refreshToken,
        ...(await oauth.processRefreshTokenResponse(server, client, response)),
    });
}

function credentialsOf({ access_token, refresh_token, expires_in }: oauth.TokenEndpointResponse): Credentials {
    const renewal =
        refresh_token && expires_in
            ? { refreshToken: refresh_token, at: Date.now() + expires_in * 1000 * RENEW_AFTER_SHARE }
            : undefined;
    return { token: access_token, renewal };
}
