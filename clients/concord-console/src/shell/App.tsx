import { useQuery } from "@tanstack/preact-query";
import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import { api, body } from "../api/client";
import { Failure } from "../api/failure";
import { every } from "../api/live";
import { knownCredentials } from "../session/credentials";
import { Login } from "../session/Login";
import { Permissions, PermissionsContext } from "../session/permissions";
import type { Start } from "../session/start";
import { Dialog } from "../ui/Dialog";
import { Loaded } from "../ui/Loaded";
import { Frame } from "./Frame";
import "./shell.css";

/** Shows the login, or the console for the user that the server knows by the token. */
export function App({ start }: { start: Start }) {
    const self = useQuery({
        queryKey: ["self"],
        queryFn: () => body(api.GET("/v1/authz/self")),
        ...every(5_000),
        // Each refused request is a line in the audit log. A new token starts the query again.
        refetchInterval: (query) => (isUnauthorized(query.state.error) ? false : 5_000),
        refetchOnWindowFocus: (query) => !isUnauthorized(query.state.error),
    });
    const permissions = useMemo(() => self.data && new Permissions(self.data), [self.data]);
    const refused = isUnauthorized(self.error) || (self.isPending && self.errorUpdateCount > 0);
    const refusal = knownCredentials() ? self.error?.message : start.error;

    if (!permissions) {
        return (
            <Welcome>
                {refused ? (
                    <Login provider={start.provider} refusal={refusal} />
                ) : (
                    <Loaded query={self}>{() => null}</Loaded>
                )}
            </Welcome>
        );
    }
    return (
        <PermissionsContext.Provider value={permissions}>
            <Frame key={permissions.self.subject} loggedIn={!refused} />
            {refused && (
                <Dialog title="Log in again">
                    <p>Your login has ended, so the page is out of date. What you have typed is kept.</p>
                    <Login provider={start.provider} refusal={refusal} keepsPage />
                </Dialog>
            )}
        </PermissionsContext.Provider>
    );
}

function isUnauthorized(error: unknown): boolean {
    return error instanceof Failure && error.status === 401;
}

function Welcome({ children }: { children: ComponentChildren }) {
    return (
        <main class="welcome">
            <h1 class="brand">
                <img src="icon.svg" alt="" width="32" height="32" /> Concord
            </h1>
            <div class="card padded">{children}</div>
        </main>
    );
}
