import { generateKeyPairSync, randomUUID } from "node:crypto";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import Provider, { type Configuration } from "oidc-provider";
import { listen } from "./dev";

const CLIENT = "concord-console";
const AUDIENCE = "concord";
const RESOURCE = "urn:concord";
const HOUR_SECONDS = 3600;
const LOGIN_PAGE = `<!doctype html><link rel="icon" href="data:,"><a href="?allow">Allow</a> <a href="?deny">Deny</a>`;

/** A real OpenID provider with rotating refresh tokens. Its user alice is an administrator of the store. */
export class IdentityProvider {
    issuer = "";
    tokenSeconds = HOUR_SECONDS;
    /** The result of each request for a token: its grant type, or the error. */
    grants: string[] = [];
    /** Further claims of the next tokens. */
    claims: Record<string, unknown> = {};
    /** Answers 503 until {@link serve}, because a node asks for the keys while it starts. */
    private readonly server = createServer((_, response) => response.writeHead(503).end());
    private readonly secret = randomUUID();
    private endLogin?: () => Promise<void>;

    /** Takes a port, and returns the settings with which a node trusts the provider. */
    async listen(): Promise<Record<string, string>> {
        this.issuer = `http://127.0.0.1:${await listen(this.server)}`;
        return {
            "mp.jwt.verify.issuer": this.issuer,
            "mp.jwt.verify.audiences": AUDIENCE,
            "mp.jwt.verify.publickey.location": `${this.issuer}/jwks`,
            "concord.console.client-id": CLIENT,
        };
    }

    /** Registers the console at this address, and begins to answer. */
    serve(address: string) {
        const provider = new Provider(this.issuer, this.configuration(address));
        provider.on("grant.success", ({ oidc }) => this.grants.push(String(oidc.params?.grant_type)));
        provider.on("grant.error", (_, error) => this.grants.push(error.error));
        const answer = provider.callback();
        this.server.removeAllListeners("request").on("request", (request, response) => {
            void (request.url?.startsWith("/interaction/")
                ? this.interact(provider, request, response)
                : answer(request, response));
        });
    }

    /** Returns the token of a service that is an administrator, too. */
    async serviceToken(): Promise<string> {
        const body = new URLSearchParams({ grant_type: "client_credentials" });
        const headers = { Authorization: `Basic ${btoa(`tests:${this.secret}`)}` };
        const response = await fetch(`${this.issuer}/token`, { method: "POST", headers, body });
        return ((await response.json()) as { access_token: string }).access_token;
    }

    /** Makes the refresh token of the last login invalid. */
    async revokeLogin() {
        await this.endLogin?.();
    }

    close() {
        this.server.close().closeAllConnections();
    }

    private configuration(address: string): Configuration {
        const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
        const lasting = ["ClientCredentials", "Grant", "IdToken", "Interaction", "RefreshToken", "Session"];
        return {
            clients: [
                {
                    client_id: CLIENT,
                    token_endpoint_auth_method: "none",
                    grant_types: ["authorization_code", "refresh_token"],
                    redirect_uris: [address],
                },
                {
                    client_id: "tests",
                    client_secret: this.secret,
                    grant_types: ["client_credentials"],
                    response_types: [],
                },
            ],
            jwks: { keys: [privateKey.export({ format: "jwk" })] },
            cookies: { keys: [this.secret] },
            pkce: { required: () => true },
            clientBasedCORS: (_, origin) => origin === new URL(address).origin,
            findAccount: (_, accountId) => ({ accountId, claims: () => ({ sub: accountId }) }),
            extraTokenClaims: () => ({ groups: ["concord-reader", "concord-writer", "concord-admin"], ...this.claims }),
            issueRefreshToken: () => true,
            rotateRefreshToken: true,
            ttl: {
                ...Object.fromEntries(lasting.map((kind) => [kind, HOUR_SECONDS])),
                AccessToken: () => this.tokenSeconds,
            },
            features: {
                // These pages would load a font from another host.
                devInteractions: { enabled: false },
                clientCredentials: { enabled: true },
                resourceIndicators: {
                    defaultResource: () => RESOURCE,
                    useGrantedResource: () => true,
                    getResourceServerInfo: () => ({ scope: "", audience: AUDIENCE, accessTokenFormat: "jwt" }),
                },
            },
        };
    }

    private async interact(provider: Provider, request: IncomingMessage, response: ServerResponse) {
        if (request.url?.endsWith("?allow")) {
            const grant = new provider.Grant({ accountId: "alice", clientId: CLIENT });
            grant.addOIDCScope("openid");
            this.endLogin = () => grant.destroy();
            const result = { login: { accountId: "alice" }, consent: { grantId: await grant.save() } };
            await provider.interactionFinished(request, response, result);
        } else if (request.url?.endsWith("?deny")) {
            const result = { error: "access_denied", error_description: "alice may not use <b>Concord</b>" };
            await provider.interactionFinished(request, response, result);
        } else {
            response.setHeader("Content-Type", "text/html").end(LOGIN_PAGE);
        }
    }
}
