import type { components } from "../../target/openapi";

type Problem = components["schemas"]["Problem"];

/** A request that has failed. Without a `code`, the answer was missing or came from a proxy. */
export class Failure extends Error {
    private constructor(
        message: string,
        readonly status: number,
        readonly effect: Problem["effect"],
        readonly code?: Problem["code"],
    ) {
        super(message);
    }

    static noAnswer(): Failure {
        return new Failure("The node does not answer.", 0, "indeterminate");
    }

    static of(status: number, text: string): Failure {
        try {
            const { detail, effect, code } = JSON.parse(text) as Partial<Problem>;
            if (detail && effect) return new Failure(sentence(detail), status, effect, code);
        } catch {
            // A proxy answers with HTML.
        }
        return new Failure(
            `A proxy or the node answered with HTTP ${status}.`,
            status,
            status < 500 ? "refused" : "indeterminate",
        );
    }
}

function sentence(detail: string): string {
    return detail.charAt(0).toUpperCase() + detail.slice(1) + (detail.endsWith(".") ? "" : ".");
}

export function hasCode(error: unknown, code: Problem["code"]): boolean {
    return error instanceof Failure && error.code === code;
}

export function messageOf(error: unknown): string {
    return error instanceof Error ? error.message : String(error);
}
