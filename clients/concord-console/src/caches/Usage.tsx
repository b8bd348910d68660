import "./caches.css";

interface Props {
    label: string;
    used: number;
    limit?: number;
    format: (amount: number) => string;
}

/** An amount, and how much of its limit it uses. */
export function Usage({ label, used, limit, format }: Props) {
    if (!limit) return <span class="usage">{format(used)}</span>;
    return (
        <span class="usage">
            <span>
                {format(used)} <span class="muted">of {format(limit)}</span>{" "}
                {used >= limit && <span class="badge bad">full</span>}
            </span>
            <meter aria-label={label} max={limit} low={limit * 0.8} high={limit * 0.95} optimum={0} value={used} />
        </span>
    );
}
