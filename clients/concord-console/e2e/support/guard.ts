import type { BrowserContext } from "@playwright/test";

/** The beginning of every JSON Web Token: a header and a payload in base64. */
const ANY_TOKEN = /eyJ[\w-]+\.eyJ/;

/** Collects what must happen in no test: uncaught errors, violations of the CSP, foreign requests, 403, 500, a token in a URL. */
export class Guard {
    private readonly events: { fault: string; excuse?: string | number }[] = [];
    private readonly allowed = new Set<string | number | undefined>();

    constructor(private readonly token: string) {}

    /** Allows answers with these statuses, and requests to the origins of these addresses. */
    allow(...statusesOrAddresses: (number | string)[]) {
        for (const one of statusesOrAddresses) this.allowed.add(typeof one === "number" ? one : new URL(one).origin);
    }

    faults(): string[] {
        return this.events.filter(({ excuse }) => !this.allowed.has(excuse)).map(({ fault }) => fault);
    }

    /** Watches all pages of a context. The fixture does that for the context of the test. */
    async watch(context: BrowserContext) {
        context.on("weberror", (error) => this.events.push({ fault: `uncaught: ${error.error().stack}` }));
        context.on("page", (page) => page.on("framenavigated", (frame) => this.checkAddress(frame.url())));
        context.on("request", (request) => {
            const { origin, protocol, href } = new URL(request.url());
            this.checkAddress(href);
            if (protocol !== "data:") this.events.push({ fault: `request to another origin: ${href}`, excuse: origin });
        });
        context.on("response", (response) => {
            const status = response.status();
            if (status === 403 || status === 500)
                this.events.push({
                    fault: `${status}: ${response.request().method()} ${response.url()}`,
                    excuse: status,
                });
        });
        await context.addInitScript(() =>
            addEventListener("securitypolicyviolation", ({ violatedDirective, blockedURI, sourceFile }) =>
                reportError(new Error(`${sourceFile} violates the CSP: ${violatedDirective} ${blockedURI}`)),
            ),
        );
    }

    private checkAddress(address: string) {
        if (ANY_TOKEN.test(address) || address.includes(this.token))
            this.events.push({ fault: `token in the address ${address}` });
    }
}
