import type { components } from "../../target/openapi";

type Schemas = components["schemas"];
type Query = Record<string, string | number | boolean | string[] | undefined>;

interface Call {
    query?: Query;
    headers?: Record<string, string>;
    json?: unknown;
    body?: string | Uint8Array;
    /** Default: the administrator's. */
    token?: string;
}

interface Put {
    /** Default: text/plain for a string, application/octet-stream for bytes. */
    type?: string;
    reason?: string;
    token?: string;
    namespace?: string;
    ttl?: string;
    lease?: string | number;
    tag?: string[];
}

const DEFAULT_POLICIES = ["config/", "flags/"];
/** A history policy for this prefix marks a store whose data belongs to the tests. */
const MARK = "console-tests/";

/** A running server, and its HTTP API as an administrator. */
export class Store {
    constructor(
        readonly endpoint: string,
        readonly token: string,
        private readonly auditFile?: string,
    ) {}

    /** The path of the audit log. */
    get auditLog(): string {
        if (!this.auditFile) throw new Error("The audit log of this server is unknown. Set CONCORD_AUDIT_FILE.");
        return this.auditFile;
    }

    /** Returns the address of the console with a route such as `#/entries`. */
    address(route = ""): string {
        return `${this.endpoint}/console/${route}`;
    }

    /** Returns the answer, whatever its status is. */
    fetch(method: string, path: string, { query = {}, headers, json, body, token = this.token }: Call = {}) {
        const parameters = Object.entries(query).flatMap(([name, values]) =>
            [values ?? []].flat().map((value) => `${name}=${encodeURIComponent(value)}`),
        );
        return fetch(this.endpoint + path + (parameters.length ? `?${parameters.join("&")}` : ""), {
            method,
            headers: {
                Authorization: `Bearer ${token}`,
                ...(json !== undefined && { "Content-Type": "application/json" }),
                ...headers,
            },
            body: json === undefined ? body && Buffer.from(body) : JSON.stringify(json),
        });
    }

    /** Returns the JSON of the answer, and throws unless the request succeeds. */
    async request<T = unknown>(method: string, path: string, call: Call = {}): Promise<T> {
        const headers = { Accept: "application/json", ...call.headers };
        const response = await successful(this.fetch(method, path, { ...call, headers }));
        return JSON.parse((await response.text()) || "null") as T;
    }

    /** Stores a value, and returns the revision. */
    async put(key: string, value: string | Uint8Array, { type, reason, token, ...query }: Put = {}): Promise<number> {
        const headers = {
            "Content-Type": type ?? (typeof value === "string" ? "text/plain" : "application/octet-stream"),
            ...(reason && { "Concord-Reason": encodeURIComponent(reason) }),
        };
        const call = { query: { key, ...query }, headers, body: value, token };
        const response = await successful(this.fetch("PUT", "/v1/kv", call));
        return Number(response.headers.get("Concord-Revision"));
    }

    /** Returns the exact value, or undefined if the entry does not exist. */
    async bytes(key: string, namespace?: string): Promise<Buffer | undefined> {
        const response = await this.fetch("GET", "/v1/value", { query: { key, namespace } });
        return response.status === 404 ? undefined : Buffer.from(await (await successful(response)).arrayBuffer());
    }

    async text(key: string, namespace?: string): Promise<string | undefined> {
        return (await this.bytes(key, namespace))?.toString();
    }

    createToken(token: Partial<Schemas["TokenRequest"]>): Promise<Schemas["TokenCreated"]> {
        return this.request("POST", "/v1/tokens", { json: { name: "alice", lifetime: "1h", ...token } });
    }

    /** Deletes entries, namespaces, leases, rules, revocations and the history. Tokens and the revision stay. */
    async empty(): Promise<void> {
        const list = <T>(path: string) => this.request<T>("GET", path);
        const remove = (path: string, query?: Query) => this.request("DELETE", path, { query });
        const { namespaces } = await list<{ namespaces: { namespace: string; entries: number }[] }>("/v1/namespaces");
        const { policies } = await list<{ policies: { namespace: string; prefix: string }[] }>("/v1/history/policies");
        const { rules } = await list<Schemas["Rules"]>("/v1/rules");
        const { leases } = await list<{ leases: { id: number }[] }>("/v1/leases");
        const { revocations } = await list<{ revocations: { id: number }[] }>("/v1/tokens/revocations");
        const used = rules.length + revocations.length > 0 || namespaces.some(({ entries }) => entries > 0);
        if (used && !policies.some(({ prefix }) => prefix === MARK))
            throw new Error(`The tests would delete the data of ${this.endpoint}. Give them an empty server.`);

        for (const { name } of rules) await remove(`/v1/rules/${encodeURIComponent(name)}`);
        for (const { id } of revocations) await remove(`/v1/tokens/revocations/${id}`);
        // A lease may have expired in the meantime.
        for (const { id } of leases) await this.fetch("DELETE", `/v1/leases/${id}`);
        for (const { namespace, prefix } of policies) await remove("/v1/history/policies", { namespace, prefix });
        for (const { namespace } of namespaces)
            await (namespace === "default"
                ? remove("/v1/kv", { prefix: "" })
                : remove("/v1/namespaces", { namespace }));
        for (const prefix of [...DEFAULT_POLICIES, MARK])
            await this.request("PUT", "/v1/history/policies", { query: { prefix, versions: 100 } });
    }
}

async function successful(answer: Response | Promise<Response>): Promise<Response> {
    const response = await answer;
    if (!response.ok) throw new Error(`${response.url} answered ${response.status}: ${await response.text()}`);
    return response;
}
