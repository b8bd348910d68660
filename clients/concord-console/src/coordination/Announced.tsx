import type { Schemas } from "../api/client";
import { looksSecret } from "../ui/Concealed";
import { size, visible } from "../ui/format";
import { contentOf } from "../value/content";

const CHARACTERS_MAX = 120;

/** The beginning of the value of a candidate, such as its address. */
export function Announced({ election, place }: { election: string; place: Schemas["LockPlace"] }) {
    if (place.value === undefined) return null;
    if (looksSecret(election)) return <span class="muted">hidden</span>;
    const { value } = contentOf({ contentType: "", ...place });
    if (typeof value !== "string") return <span class="muted">{size(value.length)} of bytes</span>;
    return (
        <code>
            {visible(value.slice(0, CHARACTERS_MAX))}
            {value.length > CHARACTERS_MAX && "…"}
        </code>
    );
}
