import { useQuery } from "@tanstack/preact-query";
import { api, body, type Schemas } from "../api/client";
import { once } from "../api/live";
import { visible } from "../ui/format";
import { Loaded } from "../ui/Loaded";
import "./value.css";

const OPEN_DEPTH = 3;

/** A cached value by its fields. The server reads its structure, and hides secrets. */
export function CachedValue({
    namespace,
    storedKey,
    revision,
}: {
    namespace: string;
    storedKey: string;
    revision?: number;
}) {
    const entry = useQuery({
        queryKey: ["cached value", namespace, storedKey, revision],
        queryFn: ({ signal }) =>
            body(api.GET("/v1/caches/entry", { params: { query: { namespace, key: storedKey } }, signal })),
        ...once,
    });
    return (
        <Loaded query={entry}>
            {({ value = {}, instances }) => (
                <>
                    {instances && <p>This is the value of {instances.map(visible).join(", ")}.</p>}
                    <div class="structure mono" role="group" aria-label="Fields">
                        <Part part={value} depth={0} />
                    </div>
                </>
            )}
        </Loaded>
    );
}

function Part({ part, depth }: { part: Schemas["CachedValue"]; depth: number }) {
    const { name, type, text, fields, hidden, truncated } = part;
    const line = (
        <>
            {name && (
                <strong>
                    <bdi>{visible(name)}</bdi>:{" "}
                </strong>
            )}
            {hidden ? <span class="badge">hidden</span> : <bdi>{text === "" ? '""' : text}</bdi>}
            {type && (
                <bdi class="muted">
                    {!fields && " "}
                    {visible(type)}
                </bdi>
            )}
        </>
    );
    if (!fields) return <div>{line}</div>;
    return (
        <details open={depth < OPEN_DEPTH}>
            <summary>
                {line}
                {!name && !type && "value"}
            </summary>
            {fields.map((field, index) => (
                <Part key={index} part={field} depth={depth + 1} />
            ))}
            {(truncated || fields.length === 0) && (
                <div class="muted">{truncated ? "… the rest is not shown" : "empty"}</div>
            )}
        </details>
    );
}
