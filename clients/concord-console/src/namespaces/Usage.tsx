import "./namespaces.css";

interface Props {
    label: string;
    used: number;
    limit?: number;
    /** An evictable cache at its limit is healthy. */
    evicts?: boolean;
    format: (amount: number) => string;
}

/** An amount, and how much of its limit it uses. */
export function Usage({ label, used, limit, evicts, format }: Props) {
    if (!limit) return <span class="usage">{format(used)}</span>;
    const zones = evicts ? {} : { low: limit * 0.8, high: limit * 0.95, optimum: 0 };
    return (
        <span class="usage">
            <span>
                {format(used)} <span class="muted">of {format(limit)}</span>{" "}
                {used >= limit && !evicts && <span class="badge bad">full</span>}
            </span>
            <meter aria-label={label} max={limit} {...zones} value={used} />
        </span>
    );
}
