import { CircleAlert, CircleCheck, Info, TriangleAlert } from "lucide-preact";
import type { ComponentChildren } from "preact";

const icons = { info: Info, ok: CircleCheck, warn: TriangleAlert, bad: CircleAlert };

export function Notice({ kind, children }: { kind: keyof typeof icons; children: ComponentChildren }) {
    const Icon = icons[kind];
    return (
        <div class={`notice ${kind}`} role={kind === "bad" ? "alert" : undefined}>
            <Icon />
            <div>{children}</div>
        </div>
    );
}

/** Stands in for data that does not exist, and says how it comes to exist. */
export function Empty({ title, children }: { title: string; children?: ComponentChildren }) {
    return (
        <div class="empty">
            <strong>{title}</strong>
            {children && <div>{children}</div>}
        </div>
    );
}
